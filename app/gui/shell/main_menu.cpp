#include "gui/shell/main_menu.h"

#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/keys.h"
#include "gui/kit/widgets/button_menu.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/operate/watching/watch_page.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/cluster_tools.h"
#include "gui/shell/course_day.h"
#include "gui/shell/explainer.h"
#include "gui/shell/file_opener.h"
#include "gui/shell/help.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_drill.h"
#include "gui/shell/lab_export.h"
#include "gui/shell/lab_opener.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/language_menu.h"
#include "gui/shell/links.h"
#include "gui/shell/main_window.h"
#include "gui/shell/own_labs_menu.h"
#include "gui/shell/progress_file.h"
#include "gui/shell/run_files.h"
#include "gui/shell/running_clusters.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_pages.h"
#include "gui/teach/classroom/class_page.h"
#include "gui/views/accessibility/accessibility_menu.h"
#include "gui/views/accessibility/glossary_view.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/topology/picture_file.h"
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
    m_lab = m_bar.addMenu(tr("&Exercise"));
    fillLabMenu(*m_lab);
    m_bar.addActions({m_pages.lab()->head()->timeMenu()->menuAction()});
    fillViewMenu(*m_bar.addMenu(tr("&View")));
    fillClassMenu(*m_bar.addMenu(tr("C&lass")));
    fillHelpMenu(*m_bar.addMenu(tr("&Help")));
    auto* all = new QMenu(&window); // all menus behind one button, for small windows
    all->addAction(tr("Copy a link…"), &window.links(), &Links::copy);
    all->addActions(m_bar.actions());
    giveMenu(*m_pages.lab()->head()->menuButton(), all);
    for (const auto* menu : m_bar.actions())
        window.addActions(menu->menu()->actions()); // keeps the shortcuts working while the menu bar is hidden
    connect(&m_pages, &QStackedWidget::currentChanged, this, &MainMenu::fit);
    connect(m_pages.lab(), &LabPage::kindChanged, this, &MainMenu::fit);
    fit();
}

template <class Act> auto MainMenu::inLab(Act act)
{
    return [this, act] {
        if (m_pages.isInLab())
            act(*m_pages.lab());
    };
}

void MainMenu::fillFileMenu(QMenu& menu)
{
    auto& labs = m_window.labs();
    auto& files = m_window.files();
    auto& runs = m_window.runs();
    menu.addAction(tr("&All exercises"), keysHere(Qt::ALT | Qt::Key_Left), &labs, &LabOpener::goHome);
    menu.addAction(tr("&New cluster…"), keysHere(Qt::CTRL | Qt::Key_N), &labs, &LabOpener::showClusterPage);
    menu.addAction(tr("&Open files…"), keysHere(Qt::CTRL | Qt::Key_O), &files, &FileOpener::chooseFiles);
    menu.addAction(
        tr("Open a &folder…"), keysHere(Qt::CTRL | Qt::SHIFT | Qt::Key_O), &files, &FileOpener::chooseFolder);
    menu.addAction(tr("Open a runnin&g cluster…"), &m_window.running(), &RunningClusters::choose)
        ->setVisible(can(Ability::Sockets));
    menu.addActions({(new OwnLabsMenu(m_window.controller(), labs, &m_window))->menuAction()});
    menu.addSeparator();
    auto* save =
        menu.addAction(tr("&Save as a lab folder…"), keysHere(Qt::CTRL | Qt::Key_S), &labs, &LabOpener::saveCluster);
    menu.addAction(tr("&Export for real servers…"), keysHere(Qt::CTRL | Qt::SHIFT | Qt::Key_S), &m_window.exporting(),
        &LabExport::show);
    menu.addAction(tr("E&xplain notifications from logs…"), keysHere(Qt::CTRL | Qt::SHIFT | Qt::Key_L),
        &m_window.explainer(), &Explainer::chooseLogs);
    menu.addSeparator();
    menu.addAction(tr("Copy a lin&k…"), &m_window.links(), &Links::copy);
    menu.addAction(tr("Open a l&ink…"), &m_window.links(), &Links::choose);
    menu.addSeparator();
    menu.addAction(tr("Open a &recording…"), keysHere(Qt::CTRL | Qt::ALT | Qt::Key_O), &runs, &RunFiles::choose);
    menu.addAction(tr("Save a re&cording…"), keysHere(Qt::CTRL | Qt::ALT | Qt::Key_S), &runs, &RunFiles::save);
    menu.addAction(tr("Save a repor&t…"), keysHere(Qt::CTRL | Qt::ALT | Qt::Key_R), &runs, &RunFiles::report);
    auto* picture = menu.addMenu(tr("Save the &picture…")); // a browser has no dialog that could ask for the format
    for (const auto& format : {QStringLiteral("SVG"), QStringLiteral("PNG")})
        picture->addAction(shownName(format), this, [this, format] {
            // Works for a lab, a recording or a watched cluster.
            if (const auto* panes = m_pages.currentWidget()->findChild<RunPanes*>())
                savePicture(*panes->topology(), format);
            else
                tell(&m_window, tr("Open an exercise, a cluster or a recording first."));
        });
    menu.addSeparator();
    menu.addAction(tr("Sa&ve progress…"), &files.progress(), &ProgressFile::save);
    menu.addAction(tr("Loa&d progress…"), &files.progress(), &ProgressFile::choose);
    m_ofClusters << save;
    if (!can(Ability::Quitting))
        return;
    menu.addSeparator();
    menu.addAction(tr("&Quit"), keysHere(QKeySequence::Quit), &m_window, &QWidget::close);
}

void MainMenu::fillLabMenu(QMenu& menu)
{
    menu.addAction(
        tr("Start &over"), keysHere(Qt::CTRL | Qt::Key_R), this, inLab([](LabPage& lab) { lab.askToStartAgain(); }));
    // Text fields consume Ctrl+E, but F9 works there too.
    auto* solve = menu.addAction(tr("Solve this s&tep"), this, inLab([](LabPage& lab) {
        lab.panes()->showPage(QStringLiteral("guide")); // the confirmation appears in the guide
        lab.guide()->askToSolve();
    }));
    solve->setShortcuts({keysHere(Qt::Key_F9), keysHere(Qt::CTRL | Qt::Key_E)});
    menu.addAction(tr("&Pause or continue"), keysHere(Qt::CTRL | Qt::Key_Space), this, inLab([this](LabPage&) {
        auto& controller = m_window.controller();
        controller.setPaused(!controller.isPaused());
    }));
    menu.addAction(tr("&Drill…"), keysHere(Qt::CTRL | Qt::Key_D), &m_window.drill(), &LabDrill::show);
    menu.addSeparator();
    auto& labs = m_window.labs();
    auto* next = menu.addAction(tr("&Next exercise"), keysHere(Qt::ALT | Qt::Key_Right), &labs, &LabOpener::openNext);
    m_ofExercises << solve << next;
    m_ofClusters << menu.addAction(tr("&Fire an alert…"), keysHere(Qt::CTRL | Qt::SHIFT | Qt::Key_F), this,
        inLab([](LabPage& lab) { lab.cluster()->showFire(true); }));
}

void MainMenu::fillViewMenu(QMenu& menu)
{
    const auto page = [this](const char* id) {
        return inLab([id](LabPage& lab) { lab.showPage(QString::fromLatin1(id)); });
    };
    menu.addAction(tr("&Picture"), keysHere(Qt::CTRL | Qt::Key_1), this, page("picture"));
    menu.addAction(tr("Selected &node"), keysHere(Qt::CTRL | Qt::Key_2), this, page("node"));
    menu.addAction(tr("&Sequence"), keysHere(Qt::CTRL | Qt::Key_3), this, page("sequence"));
    menu.addAction(tr("&Events"), keysHere(Qt::CTRL | Qt::Key_4), this, page("events"));
    menu.addAction(tr("&Runs of this lab"), keysHere(Qt::CTRL | Qt::Key_5), this, page("runs"));
    menu.addAction(tr("Prometheus e&xpression"), keysHere(Qt::CTRL | Qt::SHIFT | Qt::Key_E), this,
        inLab([](LabPage& lab) { lab.showExpression(); }));
    menu.addAction(tr("&Why notifications were sent"), keysHere(Qt::CTRL | Qt::SHIFT | Qt::Key_W), this,
        inLab([this](LabPage&) { m_window.explainer().explain(); }));
    m_ofExercises << menu.addAction(
        tr("Deta&ils"), keysHere(Qt::Key_F7), this, inLab([](LabPage& lab) { lab.setDetails(!lab.hasDetails()); }));
    menu.addAction(tr("Picture or &table"), keysHere(Qt::CTRL | Qt::Key_L), this, &MainMenu::toggleTable);
    menu.addAction(tr("&Find"), keysHere(Qt::CTRL | Qt::Key_F), this, &MainMenu::find);
    menu.addAction(tr("Next p&ane"), keysHere(Qt::Key_F6), this, inLab([](LabPage& lab) { lab.cyclePanes(1); }));
    menu.addAction(
        tr("Pre&vious pane"), keysHere(Qt::SHIFT | Qt::Key_F6), this, inLab([](LabPage& lab) { lab.cyclePanes(-1); }));
    menu.addSeparator();
    auto* larger = menu.addAction(tr("Lar&ger text"), this, [] { changeTextSize(1); });
    larger->setShortcuts({keysHere(Qt::CTRL | Qt::Key_Plus), keysHere(Qt::CTRL | Qt::Key_Equal)});
    menu.addAction(tr("S&maller text"), keysHere(Qt::CTRL | Qt::Key_Minus), this, [] { changeTextSize(-1); });
    menu.addAction(tr("Normal text si&ze"), keysHere(Qt::CTRL | Qt::Key_0), this, [] { changeTextSize(0); });
    menu.addAction(tr("Light or &dark"), keysHere(Qt::CTRL | Qt::Key_T), this, toggleTheme);
    addAccessibility(menu, *m_pages.lab()->announcer());
    addLanguages(menu, &m_window);
}

void MainMenu::fillClassMenu(QMenu& menu)
{
    auto& teaching = m_window.teaching();
    menu.addAction(tr("&Open a class…"), &teaching, &Teaching::openClass)->setVisible(can(Ability::Sockets));
    menu.addAction(tr("P&lan the day…"), &teaching.day(), &CourseDay::plan)->setVisible(can(Ability::Sockets));
    menu.addAction(tr("&Join a class…"), &teaching, [&teaching] { teaching.joinClass(); });
    menu.addAction(tr("Save my &certificate…"), &teaching.day(), &CourseDay::saveCertificate);
    if (!can(Ability::Windows))
        return;
    menu.addSeparator();
    menu.addAction(tr("&Present on a projector"), keysHere(Qt::Key_F5), &teaching, &Teaching::present);
}

void MainMenu::fillHelpMenu(QMenu& menu)
{
    menu.addAction(tr("&Where am I?"), keysHere(QKeySequence::HelpContents), this,
        [this] { showWhere(m_pages, m_window.labs()); });
    menu.addAction(tr("&Glossary"), this, [this] { showGlossary(&m_window); });
    menu.addAction(tr("&Keyboard shortcuts"), keysHere(Qt::SHIFT | Qt::Key_F1), this, [this] { showKeys(&m_window); });
    menu.addAction(tr("About &Qt"), this, [this] { showAboutQt(&m_window); });
}

void MainMenu::toggleTable()
{
    if (auto* page = m_pages.currentWidget(); page == m_pages.lab())
        m_pages.lab()->run()->toggleTable();
    else if (auto* recording = qobject_cast<RecordingPage*>(page))
        recording->panes()->toggleTable();
    else if (auto* watched = qobject_cast<WatchPage*>(page))
        watched->panes()->toggleTable();
    else if (auto* lesson = qobject_cast<ClassPage*>(page))
        lesson->toggleTable();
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

void MainMenu::fit()
{
    const bool isInLab = m_pages.isInLab();
    const bool isCluster = isInLab && m_pages.lab()->cluster()->isCluster();
    m_bar.setVisible(!isInLab || !m_pages.lab()->head()->hasMenus());
    m_lab->setTitle(isCluster ? tr("&Cluster") : tr("&Exercise"));
    for (auto* action : m_ofExercises) {
        action->setVisible(!isCluster);
        action->setEnabled(!isCluster);
    }
    for (auto* action : m_ofClusters) {
        action->setVisible(isCluster);
        action->setEnabled(isCluster);
    }
}

} // namespace halab::app
