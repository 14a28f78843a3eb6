#pragma once

#include <QObject>

#include <map>
#include <string>

class QAction;
class QMenu;
class QToolButton;

namespace halab::app {

class LabController;

/// The badge in the lab's head: in which world its nodes live, and the way into the others.
class Worlds : public QObject {
    Q_OBJECT

public:
    Worlds(LabController& controller, QToolButton* badge);

    QMenu* menu() const { return m_menu; }
    void showRuntime(const std::string& runtime);
    /// Says what changes and what it costs; changeWanted follows if the student agrees. From the simulated world it
    /// leads to real sockets, from the others to the simulated one.
    void askForChange();
    void askFor(const std::string& runtime);

Q_SIGNALS:
    void changeWanted(const std::string& runtime);

private:
    LabController& m_controller;
    QToolButton* m_badge;
    QMenu* m_menu;
    std::map<std::string, QAction*> m_entries; ///< by runtime
};

} // namespace halab::app
