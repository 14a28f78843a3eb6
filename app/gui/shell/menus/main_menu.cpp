#include "gui/shell/menus/main_menu.h"

#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/keys.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/cluster/design_menu.h"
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
#include "gui/views/accessibility/accessibility_menu.h"
#include "gui/views/accessibility/glossary_view.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/manual/manual_window.h"
#include "gui/views/topology/topology_export.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_panes.h"

#include <QLineEdit>
#include <QMenuBar>

#include <utility>

namespace halab::app {

namespace {

/// The lab pages without an unsolved incident. During one, drills, exports and recordings would reveal its cause.
constexpr PageKinds openLabPages = PageKind::Exercise | PageKind::Design;
constexpr PageKinds labPages = openLabPages | PageKind::OpenIncident;
constexpr PageKinds topologyPages = labPages | PageKind::Recording | PageKind::LiveCluster;

} // namespace

MainMenu::MainMenu(MainWindow& window)
    : QObject(&window)
    , m_window(window)
    , m_pages(window.pages())
    , m_bar(*window.menuBar())
{
    fillFileMenu(*m_bar.addMenu(tr("&File")));
    m_labMenu = m_bar.addMenu(tr("&Exercise"));
    fillLabMenu(*m_labMenu);
    showOn(labPages, m_labMenu->menuAction());
    auto* timeMenu = m_pages.lab()->header()->timeMenu();
    m_bar.addActions({showOn(labPages, timeMenu->menuAction())});
    for (auto* action : timeMenu->actions())
        showOn(labPages, action);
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
    connect(&window.controller(), &LabController::snapshotChanged, this, &MainMenu::updateForCurrentPage);
    updateForCurrentPage();
}

QAction* MainMenu::showOn(PageKinds pages, QAction* action)
{
    m_pagesOfActions.insert(action, pages);
    return action;
}

void MainMenu::fillFileMenu(QMenu& menu)
{
    auto& labs = m_window.labOpener();
    auto& files = m_window.fileOpener();
    auto& runs = m_window.runFiles();
    showOn(~PageKinds(PageKind::Start),
        menu.addAction(tr("&All exercises"), platformKeys(Qt::ALT | Qt::Key_Left), &labs, &LabOpener::goHome));
    showOn(~PageKinds(PageKind::NewCluster),
        menu.addAction(tr("&New cluster…"), platformKeys(Qt::CTRL | Qt::Key_N), &labs, &LabOpener::showClusterPage));
    menu.addAction(tr("&Open files…"), platformKeys(Qt::CTRL | Qt::Key_O), &files, &FileOpener::chooseFiles);
    menu.addAction(
        tr("Open a &folder…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_O), &files, &FileOpener::chooseFolder);
    menu.addAction(tr("Open a runnin&g cluster…"), &m_window.runningClusters(), &RunningClusters::choose)
        ->setVisible(hasCapability(Capability::Sockets));
    menu.addActions({(new OwnLabsMenu(m_window.controller(), labs, &m_window))->menuAction()});
    menu.addSeparator();
    auto* save = showOn(PageKind::Design,
        menu.addAction(tr("Save"), platformKeys(Qt::CTRL | Qt::Key_S), &labs, &LabOpener::saveCluster));
    showOn(PageKind::Design, menu.addAction(tr("Save as a lab folder…"), &labs, &LabOpener::saveClusterAs));
    showOn(openLabPages,
        menu.addAction(tr("&Export for real servers…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_S),
            &m_window.labExport(), &LabExport::show));
    menu.addAction(tr("E&xplain notifications from logs…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_L),
        &m_window.explainer(), &Explainer::chooseLogs);
    menu.addSeparator();
    showOn(openLabPages | PageKind::Recording | PageKind::Drill,
        menu.addAction(tr("Copy a lin&k…"), &m_window.links(), &LinkController::copy));
    menu.addAction(tr("Open a l&ink…"), &m_window.links(), &LinkController::promptForLink);
    menu.addSeparator();
    menu.addAction(tr("Open a &recording…"), platformKeys(Qt::CTRL | Qt::ALT | Qt::Key_O), &runs, &RunFiles::choose);
    showOn(openLabPages,
        menu.addAction(tr("Save a re&cording…"), platformKeys(Qt::CTRL | Qt::ALT | Qt::Key_S), &runs, &RunFiles::save));
    showOn(openLabPages | PageKind::Recording,
        menu.addAction(tr("Save a repor&t…"), platformKeys(Qt::CTRL | Qt::ALT | Qt::Key_R), &runs, &RunFiles::report));
    auto* image = menu.addMenu(tr("Save the to&pology as an image…")); // a browser cannot ask for the format
    showOn(topologyPages, image->menuAction());
    for (const auto& format : {QStringLiteral("SVG"), QStringLiteral("PNG")})
        image->addAction(sanitizeLabel(format), this, [this, format] { saveTopologyImage(format); });
    menu.addSeparator();
    menu.addAction(tr("Sa&ve progress…"), &files.progress(), &ProgressFile::save);
    menu.addAction(tr("Loa&d progress…"), &files.progress(), &ProgressFile::choose);
    connect(m_pages.lab()->cluster()->commandBar(), &DesignCommandBar::saveRequested, save, &QAction::trigger);
    connect(m_pages.lab()->inspector()->configurationPage(), &ConfigurationPage::saved, save, &QAction::trigger);
    if (!hasCapability(Capability::Quitting))
        return;
    menu.addSeparator();
    menu.addAction(tr("&Quit"), platformKeys(QKeySequence::Quit), &m_window, &QWidget::close);
}

void MainMenu::fillLabMenu(QMenu& menu)
{
    auto* lab = m_pages.lab();
    auto* controller = &m_window.controller();
    showOn(
        labPages, menu.addAction(tr("Start &over"), platformKeys(Qt::CTRL | Qt::Key_R), lab, &LabPage::confirmRestart));
    auto* solve = menu.addAction(tr("Solve this s&tep"), this, [lab] {
        lab->panes()->showPage(QStringLiteral("guide")); // the confirmation appears in the guide
        lab->guide()->askToSolve();
    });
    // Text fields consume Ctrl+E, but F9 works there too.
    solve->setShortcuts({platformKeys(Qt::Key_F9), platformKeys(Qt::CTRL | Qt::Key_E)});
    showOn(PageKind::Exercise | PageKind::OpenIncident, solve);
    connect(controller, &LabController::snapshotChanged, solve, [solve](const halab::lab::SnapshotPtr& snapshot) {
        solve->setEnabled(snapshot && snapshot->guide.currentStep >= 0);
    });
    showOn(labPages,
        menu.addAction(tr("&Pause or continue"), platformKeys(Qt::CTRL | Qt::Key_Space), this,
            [controller] { controller->setPaused(!controller->isPaused()); }));
    showOn(openLabPages,
        menu.addAction(tr("&Drill…"), platformKeys(Qt::CTRL | Qt::Key_D), &m_window.drill(), &LabDrill::show));
    menu.addSeparator();
    showOn(PageKind::Exercise | PageKind::OpenIncident,
        menu.addAction(
            tr("&Next exercise"), platformKeys(Qt::ALT | Qt::Key_Right), &m_window.labOpener(), &LabOpener::openNext));
    auto* fire = menu.addAction(tr("&Fire an alert…"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_F), this,
        [lab] { lab->cluster()->setFirePanelVisible(true); });
    auto* liveVerdict = &m_window.drill().liveVerdict();
    auto* follow = menu.addAction(tr("Simulate failures after each edit"), liveVerdict, &LiveVerdict::setAutomatic);
    follow->setCheckable(true);
    follow->setChecked(liveVerdict->isAutomatic());
    connect(liveVerdict, &LiveVerdict::automaticChanged, follow, &QAction::setChecked);
    auto* editing = &lab->cluster()->editing();
    auto* undo =
        menu.addAction(tr("Undo"), QKeySequence(Qt::CTRL | Qt::Key_Z), this, [editing] { editing->stepHistory(-1); });
    auto* redo = menu.addAction(
        tr("Redo"), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z), this, [editing] { editing->stepHistory(1); });
    const auto updateHistory = [editing, undo, redo] {
        undo->setEnabled(!editing->undoText().isEmpty());
        redo->setEnabled(!editing->redoText().isEmpty());
        undo->setText(sanitizeLabel(undoLabel(editing->undoText())));
        redo->setText(sanitizeLabel(redoLabel(editing->redoText())));
    };
    connect(editing, &ClusterEditing::stateChanged, undo, updateHistory);
    updateHistory();
    for (auto* action : {fire, follow, undo, redo})
        showOn(PageKind::Design, action);
}

void MainMenu::fillViewMenu(QMenu& menu)
{
    auto* lab = m_pages.lab();
    const auto pageOpener = [lab](const char* id) { return [lab, id] { lab->showPage(QString::fromLatin1(id)); }; };
    showOn(labPages, menu.addAction(tr("&Topology"), platformKeys(Qt::CTRL | Qt::Key_1), this, pageOpener("picture")));
    showOn(
        labPages, menu.addAction(tr("Selected &node"), platformKeys(Qt::CTRL | Qt::Key_2), this, pageOpener("node")));
    showOn(labPages, menu.addAction(tr("&Sequence"), platformKeys(Qt::CTRL | Qt::Key_3), this, pageOpener("sequence")));
    showOn(labPages, menu.addAction(tr("&Events"), platformKeys(Qt::CTRL | Qt::Key_4), this, pageOpener("events")));
    showOn(labPages,
        menu.addAction(tr("Prometheus e&xpression"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_E), lab,
            &LabPage::showExpression));
    showOn(openLabPages,
        menu.addAction(
            tr("&Why notifications were sent"), platformKeys(Qt::CTRL | Qt::SHIFT | Qt::Key_W), this, [this] {
                if (!m_window.controller().refuseDuringIncident())
                    m_window.explainer().explain();
            }));
    showOn(PageKind::Exercise,
        menu.addAction(tr("Deta&ils"), platformKeys(Qt::Key_F7), this, [lab] { lab->setDetails(!lab->hasDetails()); }));
    showOn(topologyPages,
        menu.addAction(tr("Diagram or ta&ble"), platformKeys(Qt::CTRL | Qt::Key_L), this, &MainMenu::toggleTable));
    showOn(labPages | PageKind::Start,
        menu.addAction(tr("&Find"), platformKeys(Qt::CTRL | Qt::Key_F), this, &MainMenu::find));
    showOn(labPages, menu.addAction(tr("Next p&ane"), platformKeys(Qt::Key_F6), this, [lab] { lab->cyclePanes(1); }));
    showOn(labPages, menu.addAction(tr("Pre&vious pane"), platformKeys(Qt::SHIFT | Qt::Key_F6), this, [lab] {
        lab->cyclePanes(-1);
    }));
    menu.addSeparator();
    auto* larger = menu.addAction(tr("Lar&ger text"), this, [] { changeTextSize(1); });
    larger->setShortcuts({platformKeys(Qt::CTRL | Qt::Key_Plus), platformKeys(Qt::CTRL | Qt::Key_Equal)});
    menu.addAction(tr("S&maller text"), platformKeys(Qt::CTRL | Qt::Key_Minus), this, [] { changeTextSize(-1); });
    auto* normal =
        menu.addAction(tr("Normal text si&ze"), platformKeys(Qt::CTRL | Qt::Key_0), this, [] { changeTextSize(0); });
    const auto updateNormal = [normal] { normal->setEnabled(Theme::instance().textScale() != 1); };
    connect(&Theme::instance(), &Theme::changed, normal, updateNormal);
    updateNormal();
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
    auto* present = showOn(openLabPages | PageKind::Start | PageKind::Class,
        menu.addAction(tr("&Present on a projector"), &teaching, &Teaching::present));
    if (hasCapability(Capability::Windows)) // in a browser, F5 reloads the page
        present->setShortcut(Qt::Key_F5);
    showOn(PageKind::Start | PageKind::Exercise,
        menu.addAction(tr("Save as sli&des…"), &teaching.presentations(), &PresentationLauncher::saveSlides));
}

void MainMenu::fillHelpMenu(QMenu& menu)
{
    menu.addAction(tr("&Where am I?"), platformKeys(QKeySequence::HelpContents), this,
        [this] { showHelpForCurrentPage(m_pages, m_window.labOpener()); });
    menu.addAction(tr("&Manual"), this,
            [this] { showManual(&m_window, QString::fromLatin1(manualPageFor(currentPageKind(m_pages)))); })
        ->setVisible(hasCapability(Capability::Folders));
    menu.addAction(tr("&Glossary"), this, [this] { showGlossary(&m_window); });
    menu.addAction(tr("&Keyboard shortcuts"), platformKeys(Qt::SHIFT | Qt::Key_F1), this,
        [this] { showKeyboardShortcuts(&m_window); });
    menu.addSeparator();
    menu.addAction(tr("&About HA Lab"), this, [this] { showAbout(&m_window); });
    menu.addAction(tr("About &Qt"), this, [this] { showAboutQt(&m_window); });
}

void MainMenu::saveTopologyImage(const QString& format)
{
    if (m_pageKind == PageKind::Design)
        return saveImageAs(m_window, format, [this](const QString& path) {
            const auto& state = m_pages.lab()->cluster()->editing().state();
            lab::Exercise design;
            design.nodes = state.nodes;
            design.site = state.design.site;
            return writeDesignImage(design, path);
        });
    auto* topology = m_pages.currentWidget()->findChild<RunPanes*>()->topology();
    saveImageAs(*topology, format, [topology](const QString& path) { return writeTopologyImage(*topology, path); });
}

void MainMenu::toggleTable() { m_pages.currentWidget()->findChild<RunPanes*>()->toggleTable(); }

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
    const PageKind kind = currentPageKind(m_pages);
    if (std::exchange(m_pageKind, kind) == kind)
        return;
    m_bar.setVisible(!m_pages.isInLab());
    m_labMenu->setTitle(kind == PageKind::Design ? tr("&Cluster") : tr("&Exercise"));
    for (const auto& [action, pages] : m_pagesOfActions.asKeyValueRange())
        action->setVisible(pages.testFlag(kind));
}

} // namespace halab::app
