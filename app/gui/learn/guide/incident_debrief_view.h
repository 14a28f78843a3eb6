#pragma once

#include "exercise/incident_report.h"

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

/// The debrief of a finished incident in the FinishCard: its cause, the lab's repair and the proof. The
/// TakeawayView beside it has the student's runs and repair.
class IncidentDebriefView : public QWidget {
    Q_OBJECT

public:
    IncidentDebriefView(const lab::IncidentReport& report, QWidget* parent);

private:
    void addText(const std::string& markdown);
    void addLabRepair(const lab::IncidentReport& report);
    void addProof(const lab::IncidentFault& fault);

    QVBoxLayout* m_column;
};

} // namespace halab::app
