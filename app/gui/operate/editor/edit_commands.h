#pragma once

// The menu items and keys of the cluster editor, so that every gesture also works by keyboard, touch and screen reader.

#include "gui/operate/cluster/design_menu.h"

#include <QObject>

class QAction;
class QKeyEvent;
class QKeySequence;
class QPoint;

namespace halab::app {

class TopologyEditor;
class TopologyView;

class EditCommands : public QObject {
    Q_OBJECT

public:
    /// `view` has the selection, and `editor` the specs of the nodes. `request` gets each chosen edit.
    EditCommands(TopologyView& view, TopologyEditor& editor, RedesignHandler request);

    /// Performs the command of a key on the selection. Returns false if the key has none.
    bool handleKey(const QKeyEvent& event);

    void fillNodeMenu(QMenu& menu, const std::string& node);
    void fillLinkMenu(QMenu& menu, const std::string& nodeA, const std::string& nodeB);
    void fillPlaceMenu(QMenu& menu, const std::string& machineOrZone);
    /// Opens a menu of the links that `node` can get.
    void showConnectMenu(const QString& node, const QPoint& globalPosition);

Q_SIGNALS:
    void statusMessage(const QString& message);
    void machineChosen(const std::string& machine); ///< Asks for the machine's settings.

private:
    /// Handles the keys that select several nodes. Returns false for other keys.
    bool handleGroupKey(const QKeyEvent& event);
    void fillConnectMenu(QMenu& menu, const std::string& node);
    QAction* addCommand(QMenu& menu, const char* name, const QString& text, const QKeySequence& keys,
        const std::function<void()>& perform);
    void addEdit(QMenu& menu, const QString& text, const lab::DesignEdit& edit);
    void addRemoval(QMenu& menu, const std::string& name);
    void rename(const std::string& name);
    void copy(const std::string& node);
    void paste();
    /// Returns the swap of `node` with the card of its kind above (-1) or below (1) it, or std::nullopt.
    std::optional<lab::DesignEdit> swapWithNeighbour(const std::string& node, int direction) const;

    TopologyView& m_view;
    TopologyEditor& m_editor;
    RedesignHandler m_request;
    std::string m_copiedNode;
};

} // namespace halab::app
