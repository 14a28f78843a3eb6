#pragma once

#include "exercise/snapshot.h"

#include <QObject>

#include <optional>
#include <string>

namespace halab::app {

class LabController;
class LabPage;
class StepButton;

/// Limits the lab page to what the steps so far have revealed (lab::CalmStage), until the user chooses "Show
/// everything" or the details. Also owns the button on the step's card, and leads from a name in the guide to its node.
class CalmView : public QObject {
    Q_OBJECT

public:
    CalmView(LabController& controller, LabPage& page);

    /// Called when the guide shows the zero-based `step`. The result page counts as an extra step.
    void showStep(int step);
    /// Prepares for another run. The page keeps its look until that run's first step is known, so that nothing flashes.
    void clear();
    /// Applies the current step, the settings and the window's size to the page.
    void refresh();
    /// Saves whether labs that have a calm view show everything instead.
    void setShowsEverything(bool on);

private:
    void showNode(const QString& node);
    void showPlayedAction();

    LabPage& m_page;
    StepButton* m_button;
    std::string m_labId;
    std::optional<lab::CalmStage> m_stage; ///< That of m_furthestStep, also while everything is shown.
    int m_furthestStep = 0;
    bool m_showsEverything;
};

} // namespace halab::app
