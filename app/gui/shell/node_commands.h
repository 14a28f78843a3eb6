#pragma once

#include "cluster/nodes/faults.h"

#include <QMenu>

namespace halab::app {

class LabController;
class RunPanes;

/// What the student does to nodes and links, by a menu, a button or a key: all of it comes through here, and in the
/// past nothing can be done.
class NodeCommands : public QObject {
    Q_OBJECT

public:
    NodeCommands(LabController& controller, RunPanes& panes, QWidget* page);

    void perform(const lab::LabCommand& command);
    void showMenu(const QString& node, const QPoint& globalPosition);

Q_SIGNALS:
    void refused(const QString& why);
    /// Before the menu of a node opens: for what else can be done to it.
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
