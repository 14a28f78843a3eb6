#pragma once

// A live, read-only view of one student's lab on the teacher's screen. Nodes can be selected but not changed.

#include "classroom/roster.h"
#include "gui/teach/classroom/seats/seat_view.h"

#include <QFrame>

class QPushButton;
class QStackedWidget;

namespace halab::app {

class ElidedLabel;
class NodeTable;
class TopologyView;
class WrapLabel;

class SeatWatch : public QFrame {
    Q_OBJECT

public:
    explicit SeatWatch(QWidget* parent = nullptr);

    /// Shows the name, status and latest lab preview of the student `seat`, whom the teacher is watching.
    void show(const classroom::Roster& roster, const SeatView& seat);
    using QWidget::show;
    void setTable(bool on); ///< Switches between the topology view and its accessible table equivalent.
    TopologyView* topology() const { return m_topology; }

Q_SIGNALS:
    void closeRequested();

private:
    QString statusText(const classroom::Roster& roster, const SeatView& seat) const;
    void showLab(const classroom::LabPreview& preview);

    classroom::LabPreview m_shownPreview;
    ElidedLabel* m_name;
    WrapLabel* m_state;
    QPushButton* m_back;
    QStackedWidget* m_lab;
    TopologyView* m_topology;
    NodeTable* m_table;
    WrapLabel* m_narrationLabel;
    WrapLabel* m_checks;
};

} // namespace halab::app
