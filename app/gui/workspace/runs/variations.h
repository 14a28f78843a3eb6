#pragma once

// Simulates and shows variations of an exercise. A step's slider or a “What if” fork requests the
// variation. The result temporarily covers the student's lab beside the guide. The lab is not affected, and reappears
// when the step changes.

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

    /// Plays one of the exercise's alternative “What if” scenarios. `index` refers to GuideView::forks.
    void playFork(int index);
    /// Cancels or hides the “What if” scenario and shows the student's lab again.
    void close();
    /// Returns the widget that shows “What if” scenarios, or nullptr if no scenario has been shown yet.
    VariationView* view() const { return m_view; }

Q_SIGNALS:
    void outcomeShown(const QString& outcome);
    void failed(const QString& reason);

private:
    void playSliderValue(int step, int value);
    /// Starts simulating a variation. For a slider, `index` is the exercise step and `value` is an index into the
    /// slider's values. For a “What if”, `index` is an index into GuideView::forks and `value` is std::nullopt.
    void play(int index, std::optional<std::size_t> value, const VariationView::Texts& texts);
    void show(const PlayedVariationPtr& played);
    void returnToGuide();

    const LabAccess& m_lab;
    GuidePanel& m_guide;
    LabPanes& m_panes;
    VariationPlayer m_player;
    VariationView* m_view = nullptr;
    /// The title and labels for the most recently requested simulation, such as a “What if” scenario.
    VariationView::Texts m_texts;
    /// The index of the exercise step whose slider started the latest simulation. -1 if a “What if” variant started it
    /// instead.
    int m_sliderStep = -1;
    int m_shownStep = -1; ///< The step that the guide is showing.
};

} // namespace halab::app
