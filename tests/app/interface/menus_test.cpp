// Opens each page of the window, and chooses each enabled entry of its menus. Something must change.

#include "app/lab_window.h"
#include "gui/kit/theme/theme.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/shell/clusters/running_clusters.h"
#include "gui/shell/menus/help.h"
#include "gui/shell/menus/main_menu.h"
#include "gui/shell/page_kind.h"
#include "gui/shell/teaching.h"
#include "gui/shell/window_pages.h"
#include "gui/views/manual/manual_view.h"
#include "observe/watch/watch_loop.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "support/incidents.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QApplication>
#include <QDesktopServices>
#include <QDialog>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QSpinBox>

using namespace halab;
using namespace halab::app;

namespace menus_test {

bool isCurrentChoice(const QAction& action) { return action.actionGroup() != nullptr && action.isChecked(); }

/// Returns the visible and enabled entries below `actions`, without the submenus themselves.
QList<QAction*> listEntries(const QList<QAction*>& actions)
{
    QList<QAction*> out;
    for (auto* action : actions) {
        if (!action->isVisible() || !action->isEnabled() || action->isSeparator() || isCurrentChoice(*action))
            continue;
        if (auto* menu = action->menu()) {
            Q_EMIT menu->aboutToShow();
            out << listEntries(menu->actions());
        } else {
            out << action;
        }
    }
    return out;
}

int openedUrlCount = 0;

class MenuTester {
public:
    explicit MenuTester(PageKind kind)
        : m_kind(kind)
    {
        test::writeTexts(test::readPairInput("compose"), m_deployment.path());
        openPage();
        QVERIFY(m_student.waitFor([&] { return currentPageKind(window().pages()) == m_kind; }));
        if (window().isInLab())
            window().controller().setPaused(true);
        m_title = window().windowTitle();
    }

    MainWindow& window() { return m_lab.window(); }

    /// Returns false if choosing `entry` changes nothing.
    bool hasEffect(QAction& entry)
    {
        if (auto* focus = QApplication::focusWidget())
            focus->clearFocus();
        m_student.rest();
        const QString before = describeState(entry);
        entry.trigger();
        return m_student.waitFor([&] { return describeState(entry) != before; });
    }

    /// Closes what an entry has opened. Returns false if the window has left the page.
    bool returnToPage()
    {
        for (auto* dialog : window().findChildren<QDialog*>())
            dialog->reject();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        m_student.rest();
        m_student.comeBack();
        if (window().isInLab())
            window().controller().setPaused(true);
        return currentPageKind(window().pages()) == m_kind && window().windowTitle() == m_title &&
            window().teaching().stage() == nullptr;
    }

private:
    QString describeState(const QAction& entry)
    {
        QString out;
        QDebug stream(&out);
        for (const auto* widget : QApplication::allWidgets())
            if (widget->isVisible())
                stream << static_cast<const void*>(widget);
        const auto snapshot = window().controller().snapshot();
        stream << QApplication::focusWidget() << entry.isChecked() << window().windowTitle()
               << window().controller().isPaused() << (snapshot ? snapshot->now.time_since_epoch().count() : 0)
               << Theme::instance().isDark() << Theme::instance().textScale() << openedUrlCount;
        return out;
    }

    void openDesign()
    {
        window().labOpener().openCluster(clusterFromFiles({m_deployment.path()}).value());
        waitUntilReady();
    }

    void waitUntilReady()
    {
        QVERIFY(m_student.hurryUntil([&] { return m_student.snapshot() && m_student.snapshot()->guide.ready; }));
    }

    void openClass()
    {
        window().teaching().openClass();
        auto* dialog = m_student.find<QDialog>(QStringLiteral("openClass"));
        dialog->findChild<QSpinBox*>(QStringLiteral("classPort"))->setValue(test::freePort());
        m_student.click(dialog->findChild<QPushButton*>(QStringLiteral("openClassNow")));
    }

    void watchServerThatDoesNotAnswer()
    {
        observe::WatchOptions options;
        options.servers = {observe::parseServerAddress("http://127.0.0.1:" + std::to_string(test::freePort())).value()};
        window().runningClusters().open(options);
    }

    void openPage()
    {
        const QString tests = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/",
                      logs = tests + "compare/logs/not-connected/";
        switch (m_kind) {
        case PageKind::Start:
            return;
        case PageKind::Exercise:
            return m_lab.open("lose-one-prometheus");
        case PageKind::OpenIncident:
            window().labOpener().open("on-call", {.seed = test::incidentWith("peer-port")});
            return waitUntilReady();
        case PageKind::Design:
            return openDesign();
        case PageKind::NewCluster:
            return window().labOpener().showClusterPage();
        case PageKind::IncidentBoard:
            return window().labOpener().showIncidentBoard("on-call");
        case PageKind::Recording:
            return test::openFiles(window(), {tests + "labs/lab/recordings/version-1.halab"});
        case PageKind::LiveCluster:
            return watchServerThatDoesNotAnswer();
        case PageKind::Drill:
            openDesign();
            return window().drill().show();
        case PageKind::Export:
            m_lab.open("silence-sync");
            return window().labExport().show();
        case PageKind::Pair:
            openDesign();
            return m_lab.page().findChild<QAbstractButton*>("makePair")->click();
        case PageKind::Explanation:
            return test::openFiles(window(), {logs + "alertmanager-1.log", logs + "alertmanager-2.log"});
        case PageKind::Class:
            return openClass();
        }
    }

    PageKind m_kind;
    QString m_title;
    QTemporaryDir m_deployment;
    test::LabWindow m_lab;
    test::Student m_student{m_lab.window()};
};

} // namespace menus_test

class MenusTest : public QObject {
    Q_OBJECT

public Q_SLOTS:
    static void openUrl(const QUrl& /*url*/) { ++menus_test::openedUrlCount; }

private Q_SLOTS:
    void initTestCase() { QDesktopServices::setUrlHandler("file", this, "openUrl"); }
    static void cleanupTestCase() { QDesktopServices::unsetUrlHandler("file"); }
    static void init() { test::LabWindow::useOwnSettings(); }

    static void eachEntryHasAnEffect_data()
    {
        QTest::addColumn<int>("kind");
        for (int kind = int(PageKind::Start); kind <= int(PageKind::Class); kind *= 2)
            test::addSampledRow(QString("%1, %2").arg(kind).arg(manualPageFor(PageKind(kind))), kind);
    }
    /// The entries that all pages have are chosen only on the start page.
    static void eachEntryHasAnEffect()
    {
        using namespace menus_test;
        QFETCH(const int, kind);
        auto tester = std::make_unique<MenuTester>(PageKind(kind));
        const auto listAll = [&] { return listEntries(tester->window().menuBar()->actions()); };
        const auto findEntry = [&](const QString& text) {
            const auto entries = listAll();
            const auto found = std::ranges::find(entries, text, &QAction::text);
            return found == entries.end() ? nullptr : *found;
        };
        QStringList texts;
        for (auto* entry : listAll())
            if (entry->text() != "&Quit" &&
                (PageKind(kind) == PageKind::Start || tester->window().findChild<MainMenu*>()->dependsOnPage(entry)))
                texts << entry->text();
        QVERIFY(!texts.isEmpty());
        const auto reopen = [&] {
            tester.reset();
            tester = std::make_unique<MenuTester>(PageKind(kind));
        };
        for (const QString& text : texts) {
            if (findEntry(text) == nullptr) // an earlier entry has disabled it
                reopen();
            auto* entry = findEntry(text);
            QVERIFY2(entry != nullptr && tester->hasEffect(*entry), qPrintable(text));
            if (!tester->returnToPage())
                reopen();
        }

        showHelpForCurrentPage(tester->window().pages(), tester->window().labOpener());
        const QString help = tester->window().findChild<QDialog*>("here")->findChild<QPlainTextEdit*>()->toPlainText();
        QVERIFY2(help.contains("The course has") == (PageKind(kind) == PageKind::Start), qPrintable(help));

        findEntry("&Manual")->trigger();
        const auto* manual = tester->window().findChild<ManualView*>();
        QCOMPARE(manual->page(), manualPageFor(PageKind(kind)));
        QVERIFY(!manual->toPlainText().contains("cannot be read. Install"));
    }

    static void startPageOffersNothingOfALab()
    {
        test::LabWindow lab;
        const auto entries = menus_test::listEntries(lab.window().menuBar()->actions());
        for (const char* text : {"Solve this s&tep", "Selected &node", "Save a re&cording…", "&Drill…"})
            QVERIFY2(!std::ranges::contains(entries, QString(text), &QAction::text), text);
        QVERIFY(std::ranges::contains(entries, QString("&Open files…"), &QAction::text));
    }
};

HALAB_TEST(MenusTest, "menus")
#include "menus_test.moc"
