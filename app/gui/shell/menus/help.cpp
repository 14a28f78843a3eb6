#include "gui/shell/menus/help.h"

#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/keys.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/shell/lab_page.h"
#include "gui/shell/opening/lab_opener.h"
#include "gui/shell/page_kind.h"
#include "gui/shell/window_pages.h"
#include "gui/views/accessibility/context_help.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace halab::app {

namespace {

struct WindowHelp {
    Q_DECLARE_TR_FUNCTIONS(WindowHelp)
};

ContextHelp contextHelpForCourse(const QList<LabInfo>& labs)
{
    int done = 0, exercises = 0, challenges = 0;
    for (const auto& lab : labs) {
        done += int(lab.isInCourse() && LabProgress::load(lab.id).finished);
        exercises += int(lab.isInCourse() && !lab.isChallenge && !lab.isPrologue);
        challenges += int(lab.isChallenge);
    }
    return {.overview = WindowHelp::tr("The course has %1 exercises and %2 challenges. You have finished %3 of them.")
                            .arg(exercises)
                            .arg(challenges)
                            .arg(done),
        .availableActions = WindowHelp::tr("Open an exercise or your own cluster. Ctrl+F searches the exercises."),
        .currentActivity = WindowHelp::tr("Nothing is running yet."),
        .nextSteps = WindowHelp::tr("Press the first button on the page to continue the course.")};
}

/// Returns the F1 help for a page other than a running lab.
ContextHelp contextHelpOutsideLab(PageKind kind, const QList<LabInfo>& labs)
{
    switch (kind) {
    case PageKind::Export:
        return {.overview = WindowHelp::tr("The configuration files of this lab, adapted to real servers."),
            .availableActions = WindowHelp::tr("Answer the questions, save the files, and follow the overview."),
            .currentActivity = WindowHelp::tr("The lab is paused."),
            .nextSteps = WindowHelp::tr("Ctrl+S saves the files. Alt+Left goes back to the lab.")};
    case PageKind::Drill:
        return {.overview = WindowHelp::tr("A drill: each failure of the cluster, and the promises that it breaks."),
            .availableActions = WindowHelp::tr("Choose a cell of the table to read what happens, why, and what helps."),
            .currentActivity = WindowHelp::tr("The drill runs on a simulated copy of the cluster."),
            .nextSteps = WindowHelp::tr("F8 goes to the next finding. Alt+Left goes back.")};
    case PageKind::Explanation:
        return {.overview = WindowHelp::tr(
                    "For each group of alerts: why its notification was sent once, twice or not at all."),
            .availableActions = WindowHelp::tr("Choose a group. The table shows what happened to its alerts."),
            .currentActivity = WindowHelp::tr("Nothing. This page explains what has already happened."),
            .nextSteps = WindowHelp::tr("Press Enter on a row to see that moment in the lab. Alt+Left goes back.")};
    case PageKind::NewCluster:
        return {.overview = WindowHelp::tr("The start page for your own cluster."),
            .availableActions =
                WindowHelp::tr("Choose how many servers of each kind you want, or open your configuration files."),
            .currentActivity = WindowHelp::tr("Nothing is running yet."),
            .nextSteps = WindowHelp::tr("Press Start. Alt+Left goes back to the exercises.")};
    case PageKind::IncidentBoard:
        return {.overview = WindowHelp::tr("The board of incidents. Each case is a cluster with a hidden fault."),
            .availableActions = WindowHelp::tr("Choose a case, repair its cause, and point to the evidence."),
            .currentActivity = WindowHelp::tr("Nothing is running yet."),
            .nextSteps = WindowHelp::tr("Start with a case that you have not solved. Alt+Left goes back.")};
    case PageKind::Recording:
        return {.overview = WindowHelp::tr("A recording of a lab and its whole run."),
            .availableActions = WindowHelp::tr("Go to any moment, and select a node to see its state at that time."),
            .currentActivity = WindowHelp::tr("Nothing. This page explains what has already happened."),
            .nextSteps = WindowHelp::tr("Choose an event to go to its moment. Alt+Left goes back.")};
    case PageKind::LiveCluster:
        return {.overview = WindowHelp::tr("Your running servers, as HA Lab sees them from outside."),
            .availableActions = WindowHelp::tr("Select a server to see its alerts and its configuration."),
            .currentActivity = WindowHelp::tr("HA Lab reads from the servers, and changes nothing."),
            .nextSteps = WindowHelp::tr("Ctrl+D drills a simulated copy of the cluster. Alt+Left goes back.")};
    case PageKind::Pair:
        return {.overview = WindowHelp::tr("A patch that adds the second servers to your own files."),
            .availableActions = WindowHelp::tr("Choose where the second servers run, and read the changed lines."),
            .currentActivity = WindowHelp::tr("HA Lab tests the pair in a simulation."),
            .nextSteps = WindowHelp::tr("When the test has passed, press “Change my files”. Alt+Left goes back.")};
    case PageKind::Class:
        return {.overview = WindowHelp::tr("Your class: how far each student is, and who is stuck."),
            .availableActions = WindowHelp::tr("Choose a student to see their lab. Ctrl+L shows the class as a table."),
            .currentActivity = WindowHelp::tr("The students' labs report their progress to this page."),
            .nextSteps = WindowHelp::tr("Help those who are stuck, or choose the next exercise.")};
    case PageKind::Start:
    case PageKind::Exercise: // A lab that has not started has nothing to describe.
    case PageKind::OpenIncident:
    case PageKind::Design:
        break;
    }
    return contextHelpForCourse(labs);
}

} // namespace

void showHelpForCurrentPage(const WindowPages& pages, const LabOpener& labs)
{
    const auto snapshot = pages.isInLab() ? pages.lab()->snapshot() : nullptr;
    auto* window = pages.window();
    showContextHelp(window,
        snapshot ? contextHelpForLab(*snapshot, pages.lab()->inspector()->node())
                 : contextHelpOutsideLab(currentPageKind(pages), labs.labs()),
        [window] { showKeyboardShortcuts(window); });
}

void showKeyboardShortcuts(QWidget* window)
{
    auto keys = WindowHelp::tr(
        "<table cellspacing=6>"
        "<tr><td><b>Tab, Shift+Tab</b></td><td>next or previous control</td></tr>"
        "<tr><td><b>F1, Shift+F1</b></td><td>say where you are; show this list</td></tr>"
        "<tr><td><b>F6, Shift+F6</b></td><td>next or previous pane</td></tr>"
        "<tr><td><b>F7</b></td><td>in an exercise: show or hide the details</td></tr>"
        "<tr><td><b>Arrows</b></td><td>in the topology: select a node; in tabs: change the page</td></tr>"
        "<tr><td><b>M</b> or the menu key</td><td>actions for the node: stop, kill, pause, start</td></tr>"
        "<tr><td><b>L, G</b></td><td>in the topology: select the node's next link; the next machine or zone</td></tr>"
        "<tr><td><b>+ − 0</b></td><td>in the topology: zoom in, zoom out, fit</td></tr>"
        "<tr><td><b>Delete</b></td><td>stop the node; in your own cluster: remove the node or link</td></tr>"
        "<tr><td><b>Esc</b></td><td>in the topology: deselect the node</td></tr>"
        "<tr><td><b>Ctrl+L</b></td><td>diagram or table</td></tr>"
        "<tr><td><b>Ctrl+1 to 4</b></td><td>topology, node, sequence, events</td></tr>"
        "<tr><td><b>Ctrl+Shift+E</b></td><td>query a Prometheus</td></tr>"
        "<tr><td><b>Ctrl and + − 0</b></td><td>larger, smaller, normal text</td></tr>"
        "<tr><td><b>F9</b> or Ctrl+E</td><td>solve this step</td></tr>"
        "<tr><td><b>Ctrl+Space</b></td><td>pause or continue</td></tr>"
        "<tr><td><b>Alt+End</b></td><td>return from the past to live</td></tr>"
        "<tr><td><b>Ctrl+G</b></td><td>in the past of a simulated lab: continue from here</td></tr>"
        "<tr><td><b>Ctrl+.</b></td><td>run to the next event and pause there</td></tr>"
        "<tr><td><b>Ctrl+Shift+N, D, K</b></td><td>run until a notification is sent, an Alertmanager decides, or a "
        "check passes or fails</td></tr>"
        "<tr><td><b>Ctrl+Shift+A</b></td><td>replay the last packet slowly</td></tr>"
        "<tr><td><b>Ctrl+R</b></td><td>start over</td></tr>"
        "<tr><td><b>Ctrl+F</b></td><td>search the exercises; in a lab: filter the events</td></tr>"
        "<tr><td><b>Alt+Left, Alt+Right</b></td><td>go back; open the next exercise</td></tr>"
        "<tr><td><b>Ctrl+N, Ctrl+O</b></td><td>your own cluster: build one; open its files</td></tr>"
        "<tr><td><b>Insert, F8, Ctrl+Shift+F</b></td><td>in your own cluster: add a node, go to the next finding, "
        "fire an alert</td></tr>"
        "<tr><td><b>C, F2, Ctrl+C, Ctrl+V, Ctrl+Z</b></td><td>in your own cluster: add a link, rename, copy, paste a "
        "replica, undo</td></tr>"
        "<tr><td><b>X, Ctrl+A</b></td><td>in your own cluster: select another card, select all cards</td></tr>"
        "<tr><td><b>Ctrl+S</b></td><td>save your own cluster as a lab folder</td></tr>"
        "<tr><td><b>F5</b></td><td>present the lab on a projector; Space or a clicker continues, N shows the "
        "notes</td></tr>"
        "<tr><td><b>Ctrl+T</b></td><td>light or dark</td></tr>"
        "<tr><td><b>Ctrl+D</b></td><td>drill the cluster: try each failure</td></tr>"
        "<tr><td><b>Ctrl+Shift+S</b></td><td>export the lab for real servers</td></tr>"
        "<tr><td><b>Ctrl+Alt+S, Ctrl+Alt+O</b></td><td>save a recording of the run; open a recording</td></tr>"
        "<tr><td><b>Ctrl+Alt+R</b></td><td>save a report of the run</td></tr>"
        "<tr><td><b>Ctrl+Shift+O</b></td><td>open a folder with configuration files or a lab</td></tr>"
        "<tr><td><b>Ctrl+Shift+W</b></td><td>explain why notifications were sent or not</td></tr>"
        "<tr><td><b>Ctrl+Shift+L</b></td><td>explain notifications from the logs of your own "
        "Alertmanagers</td></tr>"
        "</table>");
    if (!hasCapability(Capability::Windows)) // in a browser, F5 reloads the page
        keys.remove(QRegularExpression(QStringLiteral("<tr><td><b>F5</b>.*?</tr>")));
    showTrustedHtmlDialog(window, WindowHelp::tr("Keyboard shortcuts"), platformKeys(keys));
}

void showAbout(QWidget* window)
{
    showTrustedHtmlDialog(window, WindowHelp::tr("About HA Lab"),
        WindowHelp::tr("<p><b>HA Lab %1</b></p>"
                       "<p>Learn how Prometheus and Alertmanager stay available, by stopping them.</p>"
                       "<p>The servers of a lab are HA Lab's own implementations. They use the real protocols.</p>"
                       "<p>HA Lab is free software under the GNU GPL, version 3 or later. It comes with no "
                       "warranty.</p>")
            .arg(QStringLiteral(HALAB_VERSION)));
}

void showAboutQt(QWidget* window)
{
    showTrustedHtmlDialog(window, WindowHelp::tr("About Qt"),
        WindowHelp::tr("<p><b>HA Lab uses Qt %1.</b></p>"
                       "<p>Qt is a cross-platform application framework by The Qt Company and its contributors. It is "
                       "available under the GNU LGPL version 3 and other licences: qt.io/licensing</p>")
            .arg(QString::fromLatin1(qVersion())));
}

} // namespace halab::app
