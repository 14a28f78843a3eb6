#pragma once

#include "exercise/incident_report.h"

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

/// The debrief of a finished incident in the FinishCard: its cause, both repairs and the proof. A recording shows it
/// without the TakeawayView.
class IncidentDebriefView : public QWidget {
    Q_OBJECT

public:
    IncidentDebriefView(const lab::IncidentReport& report, QWidget* parent);

private:
    void addText(const std::string& markdown);
    void addRepair(const QString& title, const lab::RepairSummary& repair);
    void addProof(const lab::IncidentFault& fault);

    QVBoxLayout* m_column;
};

} // namespace halab::app
