#pragma once

// What LabPage adds for a lab with incidents: the number and the button for another one in the header, giving up, the
// board, the question for the evidence, and the buttons below the debrief.

#include "exercise/guide_view.h"
#include "lab/session.h"

#include <QToolButton>

#include <functional>

namespace halab::app {

class EvidencePicker;
class IncidentBoardView;
class LabController;
class LabPage;

class IncidentControls : public QToolButton {
    Q_OBJECT

public:
    IncidentControls(LabController& controller, LabPage& page);

    /// Call this with each snapshot of the lab whose progress has the key `labId`, after the guide has shown it.
    void showGuide(const lab::GuideView& guide, const QString& labId);
    void clear();
    /// Opens this incident, or a newly drawn one for 0.
    void openIncident(std::uint64_t number);

Q_SIGNALS:
    /// Asks to replace the running lab with another incident.
    void openRequested(const halab::lab::SessionOptions& options);
    void ended();

private:
    /// Shows the board instead of the panes beside the guide.
    void showBoard();
    /// Shows the picker when the incident begins to ask for the evidence, and removes it afterwards.
    void updatePicker(const lab::IncidentReport& report);
    void showPicker();
    void removePicker();

    LabController& m_controller;
    LabPage& m_page;
    IncidentBoardView* m_board = nullptr; ///< Created when it is first shown.
    EvidencePicker* m_picker = nullptr;
    QString m_labId;
    std::uint64_t m_number = 0;
    bool m_hasEnded = false;
};

/// Asks for the number of an incident, and calls `open` with it unless the student cancels.
void askForIncidentNumber(QWidget* parent, const std::function<void(std::uint64_t)>& open);

} // namespace halab::app
