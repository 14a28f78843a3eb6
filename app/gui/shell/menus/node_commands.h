#pragma once

#include "cluster/nodes/faults.h"
#include "exercise/lab_command.h"

#include <QMenu>

namespace halab::app {

class LabController;
class RunPanes;
class TopologyView;

/// Handles the fault commands for nodes, links, machines and zones, whether from a menu, a button or a key. Rejects the
/// commands while the past is shown.
class NodeCommands : public QObject {
    Q_OBJECT

public:
    NodeCommands(LabController& controller, RunPanes& panes, QWidget* page);

    /// Opens the menus that `view`, a TopologyView or a ProjectorView, requests.
    template <class View> void attach(View* view) const
    {
        connect(view, &View::nodeMenuRequested, this, &NodeCommands::showMenu);
        connect(view, &View::linkMenuRequested, this, &NodeCommands::showLinkMenu);
        connect(view, &View::frameMenuRequested, this, &NodeCommands::showMachineOrZoneMenu);
    }
    void perform(const lab::LabCommand& command);
    void showMenu(const QString& node, const QPoint& globalPosition);

Q_SIGNALS:
    void rejected(const QString& reason);
    /// Emitted before a node's context menu opens, so that other components can add actions.
    void nodeMenuAboutToShow(QMenu* menu, const QString& node);
    void linkMenuAboutToShow(QMenu* menu, const QString& nodeA, const QString& nodeB);
    void placeMenuAboutToShow(QMenu* menu, const QString& machineOrZone);

private:
    void openInBrowser(const QString& node);
    void showLinkMenu(const QString& nodeA, const QString& nodeB, const QPoint& globalPosition);
    void showMachineOrZoneMenu(const QString& name, bool isZone, const QPoint& globalPosition);
    QWidget* menuParent() const;
    void disableIfViewingPast(QMenu& menu);

    LabController& m_controller;
    RunPanes& m_panes;
    QWidget* m_page;
};

} // namespace halab::app
