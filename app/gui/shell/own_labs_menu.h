#pragma once

// What the window does with one's own labs: writes a new one, adds one from elsewhere, chooses their folder.

#include "gui/learn/course/lab_info.h"

#include <QMenu>

#include <functional>

namespace halab::lab {
class LabBundle;
}

namespace halab::app {

class LabController;
class LabOpener;

class OwnLabsMenu : public QMenu {
    Q_OBJECT

public:
    OwnLabsMenu(LabController& controller, LabOpener& labs, QWidget* window);

private:
    using Added = std::function<void(const LabInfo&)>;

    void fit();
    void askForName();
    void write(const QString& name);
    void addOpenLab();
    /// A copy of the lab in this folder. Asks first where one of its name is there.
    void add(const QString& folder, const Added& then);
    void addAs(const QString& name, const lab::LabBundle& lab, const Added& then);
    void useFolder(const QString& folder);
    void askToRemove(const LabInfo& lab);

    LabController& m_controller;
    LabOpener& m_labs;
    QWidget* m_window;
    QAction* m_add = nullptr;
    QMenu* m_remove = nullptr;
};

} // namespace halab::app
