#pragma once

// A student's lab on the teacher's screen, as it is there now. It can be looked at, node by node, and nothing can be
// done to it.

#include "classroom/roster.h"
#include "gui/teach/classroom/seat_view.h"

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

    /// What the roster has of the seat that is looked at.
    void show(const classroom::Roster& roster, const SeatView& seat);
    using QWidget::show;
    void setTable(bool on); ///< the picture's twin for who does not see it
    TopologyView* picture() const { return m_picture; }

Q_SIGNALS:
    void closeWanted();

private:
    QString stateOf(const classroom::Roster& roster, const SeatView& seat) const;
    void showLab(const classroom::Picture& picture);
    void choose(const QString& node);

    classroom::Picture m_shown;
    ElidedLabel* m_name;
    WrapLabel* m_state;
    QPushButton* m_back;
    QStackedWidget* m_lab;
    TopologyView* m_picture;
    NodeTable* m_table;
    WrapLabel* m_said;
    WrapLabel* m_checks;
};

} // namespace halab::app
