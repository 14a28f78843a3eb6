#include "gui/shell/menus/main_menu.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/keys.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/watching/watch_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/design_bars.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/shell/clusters/live_verdict.h"
#include "gui/shell/clusters/running_clusters.h"
#include "gui/shell/course_day.h"
#include "gui/shell/explainer.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/main_window.h"
#include "gui/shell/menus/help.h"
#include "gui/shell/menus/language_menu.h"
#include "gui/shell/menus/own_labs_menu.h"
#include "gui/shell/opening/file_opener.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/opening/link_controller.h"
#include "gui/shell/opening/progress_file.h"
#include "gui/shell/opening/run_files.h"
#include "gui/shell/presentation_launcher.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/views/accessibility/accessibility_menu.h"
#include "gui/views/accessibility/glossary_view.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/manual/manual_window.h"
#include "gui/views/topology/topology_export.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_panes.h"
#include "gui/workspace/recordings/recording_page.h"

#include <QLineEdit>
#include <QMenuBar>
#include <QToolButton>

namespace halab::app {

MainMenu::MainMenu(MainWindow& window)
    : QObject(&window)
    , m_window(window)
    , m_pages(window.pages())
    , m_bar(*window.menuBar())
{
    fillFileMenu(*m_bar.addMenu(tr("&File")));
    m_labMenu = m_bar.addMenu(tr("&Exercise"));
    fillLabMenu(*m_labMenu);
    m_bar.addActions({m_pages.lab()->header()->timeMenu()->menuAction()});
    fillViewMenu(*m_bar.addMenu(tr("&View")));
    fillClassMenu(*m_bar.addMenu(tr("C&lass")));
    fillHelpMenu(*m_bar.addMenu(tr("&Help")));
    auto* combinedMenu = new QMenu(&window); // all menus behind one button, because a lab has no menu bar
    combinedMenu->addAction(tr("Copy a link…"), &window.links(), &LinkController::copy);
    combinedMenu->addActions(m_bar.actions());
    m_pages.lab()->header()->setWindowMenu(combinedMenu);
    for (const auto* menu : m_bar.actions())
        window.addActions(menu->menu()->actions()); // keeps the shortcuts working while the menu bar is hidden
    connect(&m_pages, &QStackedWidget::currentChanged, this, &MainMenu::updateForCurrentPage);
    connect(m_pages.lab(), &LabPage::modeChanged, this, &MainMenu::updateForCurrentPage);
    updateForCurrentPage();
}

template <class Act> auto MainMenu::onlyInLab(Act action)
{
    return [this, action] {
        if (m_pages.isInLab())
            action(*m_pages.lab());
    };
}

void MainMenu::fillFileMenu(QMenu& menu)
{
    auto& labs = m_window.labOpener();
    auto& files = m_window.fileOpener();
    auto& runs = m_window.runFiles();
    menu.addAction(tr("&All exercises"), platformKeys(Qt::ALT | Qt::Key_Left), &labs, &LabOpener::goHome);
    menu.addAction(tr("&New cluster…"), platformKeys(Qt::CTRL | Qt::Key_N), &labs, &LabOpener::showClusterPage);
    menu.addAction(tr("&Open files…"), platformKeys(Qt::CTRL | Qt::Key_O), &files, &FileOpener::chooseFiles);
    menu.addAction(
        tr("Open a &folder…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_O), &files, &FileOpener::chooseFolder);
    menu.addAction(tr("Open a runnin&g cluster…"), &m_window.runningClusters(), &RunningClusters::choose)
        ->setVisible(hasCapability(Capability::Sockets));
    menu.addActions({(new OwnLabsMenu(m_window.controller(), labs, &m_window))->menuAction()});
    menu.addSeparator();
    auto* save = menu.addAction(tr("Save"), platformKeys(Qt::CTRL | Qt::Key_S), &labs, &LabOpener::saveCluster);
    m_clusterActions << menu.addAction(tr("Save as a lab folder…"), &labs, &LabOpener::saveClusterAs);
    menu.addAction(tr("&Export for real servers…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_S),
        &m_window.labExport(), &LabExport::show);
    menu.addAction(tr("E&xplain notifications from logs…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_L),
        &m_window.explainer(), &Explainer::chooseLogs);
    menu.addSeparator();
    menu.addAction(tr("Copy a lin&k…"), &m_window.links(), &LinkController::copy);
    menu.addAction(tr("Open a l&ink…"), &m_window.links(), &LinkController::promptForLink);
    menu.addSeparator();
    menu.addAction(tr("Open a &recording…"), platformKeys(Qt::CTRL | Qt::ALT | Qt::Key_O), &runs, &RunFiles::choose);
    menu.addAction(tr("Save a re&cording…"), platformKeys(Qt::CTRL | Qt::ALT | Qt::Key_S), &runs, &RunFiles::save);
    menu.addAction(tr("Save a repor&t…"), platformKeys(Qt::CTRL | Qt::ALT | Qt::Key_R), &runs, &RunFiles::report);
    auto* picture =
        menu.addMenu(tr("Save the to&pology as an image…")); // a browser has no dialog that could ask for the format
    for (const auto& format : {QStringLiteral("SVG"), QStringLiteral("PNG")})
        picture->addAction(sanitizeLabel(format), this, [this, format] {
            // Works for a lab, a recording or a watched cluster.
            if (m_pages.isInLab() && m_pages.lab()->cluster()->isCluster())
                saveImageAs(m_window, format, [this](const QString& path) {
                    const auto& state = m_pages.lab()->cluster()->editing().state();
                    lab::Exercise design;
                    design.nodes = state.nodes;
                    design.site = state.design.site;
                    return writeDesignImage(design, path);
                });
            else if (const auto* panes = m_pages.currentWidget()->findChild<RunPanes*>())
                saveImageAs(*panes->topology(), format,
                    [panes](const QString& path) { return writeTopologyImage(*panes->topology(), path); });
            else
                showMessageBox(&m_window, tr("Open an exercise, a cluster or a recording first."));
        });
    menu.addSeparator();
    menu.addAction(tr("Sa&ve progress…"), &files.progress(), &ProgressFile::save);
    menu.addAction(tr("Loa&d progress…"), &files.progress(), &ProgressFile::choose);
    m_clusterActions << save;
    connect(m_pages.lab()->cluster()->commandBar(), &DesignCommandBar::saveRequested, save, &QAction::trigger);
    connect(m_pages.lab()->inspector()->configurationPage(), &ConfigurationPage::saved, save, &QAction::trigger);
    if (!hasCapability(Capability::Quitting))
        return;
    menu.addSeparator();
    menu.addAction(tr("&Quit"), platformKeys(QKeySequence::Quit), &m_window, &QWidget::close);
}

void MainMenu::fillLabMenu(QMenu& menu)
{
    menu.addAction(tr("Start &over"), platformKeys(Qt::CTRL | Qt::Key_R), this,
        onlyInLab([](LabPage& lab) { lab.confirmRestart(); }));
    // Text fields consume Ctrl+E, but F9 works there too.
    auto* solve = menu.addAction(tr("Solve this s&tep"), this, onlyInLab([](LabPage& lab) {
        lab.panes()->showPage(QStringLiteral("guide")); // the confirmation appears in the guide
        lab.guide()->askToSolve();
    }));
    solve->setShortcuts({platformKeys(Qt::Key_F9), platformKeys(Qt::CTRL | Qt::Key_E)});
    menu.addAction(tr("&Pause or continue"), platformKeys(Qt::CTRL | Qt::Key_Space), this, onlyInLab([this](LabPage&) {
        auto& controller = m_window.controller();
        controller.setPaused(!controller.isPaused());
    }));
    menu.addAction(tr("&Drill…"), platformKeys(Qt::CTRL | Qt::Key_D), &m_window.drill(), &LabDrill::show);
    menu.addSeparator();
    auto& labs = m_window.labOpener();
    auto* next =
        menu.addAction(tr("&Next exercise"), platformKeys(Qt::ALT | Qt::Key_Right), &labs, &LabOpener::openNext);
    m_exerciseActions << solve << next;
    m_clusterActions << menu.addAction(tr("&Fire an alert…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_F), this,
        onlyInLab([](LabPage& lab) { lab.cluster()->setFirePanelVisible(true); }));
    auto* liveVerdict = &m_window.drill().liveVerdict();
    auto* follow = menu.addAction(tr("Simulate failures after each edit"), liveVerdict, &LiveVerdict::setAutomatic);
    follow->setCheckable(true);
    follow->setChecked(liveVerdict->isAutomatic());
    connect(liveVerdict, &LiveVerdict::automaticChanged, follow, &QAction::setChecked);
    auto* undo = menu.addAction(tr("Undo"), QKeySequence(Qt::CTRL | Qt::Key_Z), this,
        onlyInLab([](LabPage& lab) { lab.cluster()->editing().stepHistory(-1); }));
    auto* redo = menu.addAction(tr("Redo"), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z), this,
        onlyInLab([](LabPage& lab) { lab.cluster()->editing().stepHistory(1); }));
    const auto* editing = &m_pages.lab()->cluster()->editing();
    connect(editing, &ClusterEditing::stateChanged, undo, [editing, undo, redo] {
        undo->setText(sanitizeLabel(undoLabel(editing->undoText())));
        redo->setText(sanitizeLabel(redoLabel(editing->redoText())));
    });
    m_clusterActions << follow << undo << redo;
}

void MainMenu::fillViewMenu(QMenu& menu)
{
    const auto pageOpener = [this](const char* id) {
        return onlyInLab([id](LabPage& lab) { lab.showPage(QString::fromLatin1(id)); });
    };
    menu.addAction(tr("&Topology"), platformKeys(Qt::CTRL | Qt::Key_1), this, pageOpener("picture"));
    menu.addAction(tr("Selected &node"), platformKeys(Qt::CTRL | Qt::Key_2), this, pageOpener("node"));
    menu.addAction(tr("&Sequence"), platformKeys(Qt::CTRL | Qt::Key_3), this, pageOpener("sequence"));
    menu.addAction(tr("&Events"), platformKeys(Qt::CTRL | Qt::Key_4), this, pageOpener("events"));
    menu.addAction(tr("Prometheus e&xpression"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_E), this,
        onlyInLab([](LabPage& lab) { lab.showExpression(); }));
    menu.addAction(tr("&Why notifications were sent"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_W), this,
        onlyInLab([this](LabPage&) {
            if (!m_window.controller().refuseDuringIncident())
                m_window.explainer().explain();
        }));
    m_exerciseActions << menu.addAction(tr("Deta&ils"), platformKeys(Qt::Key_F7), this,
        onlyInLab([](LabPage& lab) { lab.setDetails(!lab.hasDetails()); }));
    menu.addAction(tr("Diagram or ta&ble"), platformKeys(Qt::CTRL | Qt::Key_L), this, &MainMenu::toggleTable);
    menu.addAction(tr("&Find"), platformKeys(Qt::CTRL | Qt::Key_F), this, &MainMenu::find);
    menu.addAction(
        tr("Next p&ane"), platformKeys(Qt::Key_F6), this, onlyInLab([](LabPage& lab) { lab.cyclePanes(1); }));
    menu.addAction(tr("Pre&vious pane"), platformKeys(Qt::SHIFT | Qt::Key_F6), this,
        onlyInLab([](LabPage& lab) { lab.cyclePanes(-1); }));
    menu.addSeparator();
    auto* larger = menu.addAction(tr("Lar&ger text"), this, [] { changeTextSize(1); });
    larger->setShortcuts({platformKeys(Qt::CTRL | Qt::Key_Plus), platformKeys(Qt::CTRL | Qt::Key_Equal)});
    menu.addAction(tr("S&maller text"), platformKeys(Qt::CTRL | Qt::Key_Minus), this, [] { changeTextSize(-1); });
    menu.addAction(tr("Normal text si&ze"), platformKeys(Qt::CTRL | Qt::Key_0), this, [] { changeTextSize(0); });
    menu.addAction(tr("Light or &dark"), platformKeys(Qt::CTRL | Qt::Key_T), this, toggleTheme);
    addAccessibilityMenu(menu, *m_pages.lab()->announcer());
    addLanguageMenu(menu, &m_window);
}

void MainMenu::fillClassMenu(QMenu& menu)
{
    auto& teaching = m_window.teaching();
    menu.addAction(tr("&Open a class…"), &teaching, &Teaching::openClass)
        ->setVisible(hasCapability(Capability::Sockets));
    menu.addAction(tr("P&lan the day…"), &teaching.day(), &CourseDay::editPlan)
        ->setVisible(hasCapability(Capability::Sockets));
    menu.addAction(tr("&Join a class…"), &teaching, [&teaching] { teaching.joinClass(); });
    menu.addAction(tr("Save my &certificate…"), &teaching.day(), &CourseDay::saveCertificate);
    menu.addSeparator();
    auto* present = menu.addAction(tr("&Present on a projector"), &teaching, &Teaching::present);
    if (hasCapability(Capability::Windows)) // in a browser, F5 reloads the page
        present->setShortcut(Qt::Key_F5);
    menu.addAction(tr("Save as sli&des…"), &teaching.presentations(), &PresentationLauncher::saveSlides);
}

void MainMenu::fillHelpMenu(QMenu& menu)
{
    menu.addAction(tr("&Where am I?"), platformKeys(QKeySequence::HelpContents), this,
        [this] { showHelpForCurrentPage(m_pages, m_window.labOpener()); });
    menu.addAction(tr("&Manual"), this, [this] { showManual(&m_window); })
        ->setVisible(hasCapability(Capability::Folders));
    menu.addAction(tr("&Glossary"), this, [this] { showGlossary(&m_window); });
    menu.addAction(tr("&Keyboard shortcuts"), platformKeys(Qt::SHIFT | Qt::Key_F1), this,
        [this] { showKeyboardShortcuts(&m_window); });
    menu.addSeparator();
    menu.addAction(tr("&About HA Lab"), this, [this] { showAbout(&m_window); });
    menu.addAction(tr("About &Qt"), this, [this] { showAboutQt(&m_window); });
}

void MainMenu::toggleTable()
{
    if (auto* page = m_pages.currentWidget(); page == m_pages.lab())
        m_pages.lab()->run()->toggleTable();
    else if (auto* recording = qobject_cast<RecordingPage*>(page))
        recording->panes()->toggleTable();
    else if (auto* watchPage = qobject_cast<WatchPage*>(page))
        watchPage->panes()->toggleTable();
    else if (auto* classPage = qobject_cast<ClassPage*>(page))
        classPage->toggleTable();
}

void MainMenu::find()
{
    if (!m_pages.isInLab())
        return m_pages.home()->focusSearch();
    m_pages.lab()->showPage(QStringLiteral("events"));
    auto* field = m_pages.lab()->events()->filterField();
    field->setFocus(Qt::ShortcutFocusReason);
    field->selectAll();
}

void MainMenu::updateForCurrentPage()
{
    const bool isInLab = m_pages.isInLab();
    const bool isCluster = isInLab && m_pages.lab()->cluster()->isCluster();
    m_bar.setVisible(!isInLab);
    m_labMenu->setTitle(isCluster ? tr("&Cluster") : tr("&Exercise"));
    for (auto* action : m_exerciseActions) {
        action->setVisible(!isCluster);
        action->setEnabled(!isCluster);
    }
    for (auto* action : m_clusterActions) {
        action->setVisible(isCluster);
        action->setEnabled(isCluster);
    }
}

} // namespace halab::app
