#pragma once

#include <QObject>

#include <map>
#include <string>

class QAction;
class QMenu;
class QToolButton;

namespace halab::app {

class LabController;

/// Controls the world badge in the lab's header. A world is the runtime of the nodes, such as simulated or loopback.
/// The badge shows the current world, and its menu switches to another world.
class Worlds : public QObject {
    Q_OBJECT

public:
    Worlds(LabController& controller, QToolButton* badge);

    QMenu* menu() const { return m_menu; }
    void showRuntime(const std::string& runtime);
    /// Asks the student whether to switch the lab's runtime. Proposes "loopback" if the lab is now simulated and
    /// loopback is available. Otherwise proposes "simulated".
    void confirmToggle();
    /// Explains what switching to `runtime` changes and what is lost. Emits switchRequested() if the student agrees.
    void confirmSwitchTo(const std::string& runtime);

Q_SIGNALS:
    void switchRequested(const std::string& runtime);

private:
    LabController& m_controller;
    QToolButton* m_badge;
    QMenu* m_menu;
    std::map<std::string, QAction*> m_actionsByRuntime;
};

} // namespace halab::app
