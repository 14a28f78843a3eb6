#pragma once

// The pane beside the picture of a user's own cluster. It shows the settings, state and files of what is selected, and
// otherwise the overview with the verdict.

#include "cluster/design/forms/design_form.h"

#include <QCborMap>
#include <QFrame>

#include <functional>

class QComboBox;
class QStackedWidget;
class QVBoxLayout;

namespace halab::app {

class ClusterEditing;
class RunPanes;
class SettingsForm;
class TabStrip;
class WrapLabel;

class SidePanel : public QFrame {
    Q_OBJECT
public:
    /// Takes ownership of `overview`.
    SidePanel(RunPanes& panes, ClusterEditing& editing, QWidget* overview, QWidget* parent);

    /// Borrows the inspector from the bottom pane for a cluster, or returns it for an exercise.
    void setActive(bool isActive);
    /// Opens the form of a part that has no card, or of a new one, and focuses it.
    void showPart(const lab::DesignPart& part);
    void showOverview();
    /// Calls `then` once no form has input that is not applied. Applies the open form if that takes no alert from
    /// anybody, and otherwise shows each form and asks.
    void resolveForms(const std::function<void()>& then);
    /// Returns which node or part is open, and what was typed into the forms, for restoreState().
    QCborMap saveState() const;
    void restoreState(const QCborMap& state);
    SettingsForm& form() const { return *m_form; }
    TabStrip& tabs() const { return *m_tabs; }

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* makeDetailPage();
    void followSelection();
    /// Opens "State" or "Files", whichever has the inspector's current page.
    void followInspector();
    void followEdit(const lab::DesignEdit& edit, const std::string& name);
    /// Reads again what the selected node stands for, and closes the form of a part that is gone.
    void refresh();
    void showTab();
    /// Opens the page of the inspector that belongs to `tab`.
    void chooseInspectorPage(const QString& tab);

    RunPanes& m_panes;
    ClusterEditing& m_editing;
    std::vector<lab::DesignPart> m_parts; ///< Those of the selected node, or the one that showPart() has opened.
    bool m_isActive = false;
    QStackedWidget* m_pages;
    QStackedWidget* m_details = nullptr;
    WrapLabel* m_title = nullptr;
    TabStrip* m_tabs = nullptr;
    /// Holds the selected node's actions, which would cover other cards in the picture.
    QWidget* m_actionSlot = nullptr;

    QComboBox* m_partChoice = nullptr;
    SettingsForm* m_form = nullptr;
    QVBoxLayout* m_inspectorColumn = nullptr;
};

} // namespace halab::app
