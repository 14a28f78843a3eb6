#pragma once

#include "exercise/incident_report.h"

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

/// The debrief of a finished incident in the FinishCard: its cause, the pager before and after, both repairs and the
/// proof.
class IncidentDebriefView : public QWidget {
    Q_OBJECT

public:
    IncidentDebriefView(const lab::IncidentReport& report, QWidget* parent);

private:
    void addText(const std::string& markdown);
    void addSectionTitle(const QString& title);
    void addPagers(const lab::IncidentReport& report);
    void addRepairs(const lab::IncidentReport& report);
    QWidget* addRepairBox(const lab::RepairSummary& repair, const char* name);
    void addProof(const lab::IncidentFault& fault);

    QVBoxLayout* m_column;
};

} // namespace halab::app
