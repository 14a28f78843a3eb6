#pragma once

// The menu for managing the user's own labs: creating, importing and removing them, and choosing their folder.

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
    using AddedCallback = std::function<void(const LabInfo&)>;

    void updateActions();
    void askForName();
    void createLab(const QString& name);
    void addOpenLab();
    /// Copies the lab in `folder` to the user's own labs. Asks first if a different lab with the same name exists.
    void add(const QString& folder, const AddedCallback& then);
    void addAs(const QString& name, const lab::LabBundle& lab, const AddedCallback& then);
    void useFolder(const QString& folder);
    void askToRemove(const LabInfo& lab);

    LabController& m_controller;
    LabOpener& m_labs;
    QWidget* m_window;
    QAction* m_add = nullptr;
    QMenu* m_remove = nullptr;
};

} // namespace halab::app
