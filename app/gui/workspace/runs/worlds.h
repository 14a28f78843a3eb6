#pragma once

#include <QObject>

#include <map>
#include <string>

class QAction;
class QMenu;
class QToolButton;

namespace halab::app {

class LabController;

/// Controls the badge in the lab's header that shows the nodes' world (their runtime, such as simulated or loopback),
/// and the badge's menu for switching to another one.
class Worlds : public QObject {
    Q_OBJECT

public:
    Worlds(LabController& controller, QToolButton* badge);

    QMenu* menu() const { return m_menu; }
    void showRuntime(const std::string& runtime);
    /// Calls confirmSwitchTo() with the loopback world if the lab is simulated and loopback is available, otherwise
    /// with the simulated world.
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
