#pragma once

// A step's slider and a “What if” in the calm view: has the variation played, and shows it beside the guide in the
// place of the student's lab. That lab is asked nothing and told nothing, and comes back with the next step.

#include "gui/workspace/runs/variation_view.h"

#include <QObject>

#include <optional>

namespace halab::app {

class GuidePanel;
class LabAccess;
class LabPanes;

class Variations : public QObject {
    Q_OBJECT

public:
    Variations(const LabAccess& lab, GuidePanel& guide, LabPanes& panes);

    void playFork(int index); ///< of GuideView::forks
    /// The student's lab is shown again.
    void close();
    VariationView* view() const { return m_view; } ///< null before the first one

Q_SIGNALS:
    void said(const QString& outcome);
    void refused(const QString& why);

private:
    void playValue(int step, int value);
    void play(int index, std::optional<std::size_t> value, const VariationView::Texts& texts);
    void show(const PlayedVariationPtr& played);
    void goBack();

    const LabAccess& m_lab;
    GuidePanel& m_guide;
    LabPanes& m_panes;
    VariationPlayer m_player;
    VariationView* m_view = nullptr;
    VariationView::Texts m_texts; ///< of the one that was asked for last
    int m_slider = -1; ///< its step; -1: it is a fork
    int m_shownStep = -1; ///< by the guide
};

} // namespace halab::app
