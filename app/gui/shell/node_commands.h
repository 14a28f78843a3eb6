#pragma once

#include "cluster/nodes/faults.h"

#include <QMenu>

namespace halab::app {

class LabController;
class RunPanes;

/// Handles all of the student's commands to nodes and links, whether from a menu, a button or a key. Rejects them while
/// the past is shown.
class NodeCommands : public QObject {
    Q_OBJECT

public:
    NodeCommands(LabController& controller, RunPanes& panes, QWidget* page);

    void perform(const lab::LabCommand& command);
    void showMenu(const QString& node, const QPoint& globalPosition);

Q_SIGNALS:
    void refused(const QString& why);
    /// Emitted before a node's context menu opens, so that other components can add actions.
    void menuFilled(QMenu* menu, const QString& node);

private:
    void showLinkMenu(const QString& one, const QString& other, const QPoint& globalPosition);
    void showPlaceMenu(const QString& place, bool isZone, const QPoint& globalPosition);
    void greyInPast(QMenu& menu);

    LabController& m_controller;
    RunPanes& m_panes;
    QWidget* m_page;
};

} // namespace halab::app
