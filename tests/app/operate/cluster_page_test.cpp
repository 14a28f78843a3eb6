// Tests the page on which users start their own cluster: from node counts, from files, or from the recent list.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "gui/kit/widgets/controls/stepper.h"
#include "gui/operate/cluster/build_card.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/cluster/open_card.h"
#include "gui/operate/cluster/recent_card.h"
#include "gui/shell/opening/lab_opener.h"
#include "support/registry.h"

#include <QDragEnterEvent>
#include <QLabel>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;
using test::UserConfigFolder;

class ClusterPageTest : public QObject {
    Q_OBJECT

    static int countNodes(const Student& student, lab::NodeKind kind)
    {
        const auto snapshot = student.snapshot();
        return snapshot ? int(std::ranges::count(snapshot->nodes, kind, &lab::NodeView::kind)) : 0;
    }

    /// Drags the files onto the window and drops them. Returns false if the window rejects the drag.
    static bool dropFiles(app::MainWindow& window, const QStringList& paths)
    {
        QMimeData data;
        QList<QUrl> urls;
        for (const auto& path : paths)
            urls << QUrl::fromLocalFile(path);
        data.setUrls(urls);
        QDragEnterEvent enter(QPoint(300, 300), Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&window, &enter);
        if (!enter.isAccepted())
            return false;
        QDropEvent event(QPointF(300, 300), Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&window, &event);
        return true;
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    void buildsClusterByMouse()
    {
        LabWindow lab;
        Student student(lab.window());
        student.click(student.find(QStringLiteral("buildCluster")));
        auto* page = lab.window().pages().cluster();
        QVERIFY(page->isVisible());
        auto* members = student.find<Stepper>(QStringLiteral("count:alertmanager"));
        QVERIFY(members);
        student.click(members->findChild<QToolButton*>(QStringLiteral("more")));
        QVERIFY(!page->buildCard()->preview()->cardRect(QStringLiteral("alertmanager-3")).isEmpty());
        auto* servers = student.find<Stepper>(QStringLiteral("count:prometheus"));
        student.click(servers->findChild<QToolButton*>(QStringLiteral("less")));
        QVERIFY2(servers->accessibleDescription().contains(QStringLiteral("fails")), "one alone: what an outage costs");
        QCOMPARE(page->buildCard()->counts().machines, 3); // one for each replica
        student.click(
            student.find<Stepper>(QStringLiteral("count:zones"))->findChild<QToolButton*>(QStringLiteral("more")));
        lab.pictures(QStringLiteral("cluster-new"));
        student.click(student.find(QStringLiteral("startCluster")));
        QVERIFY(lab.window().isInLab());
        QVERIFY2(
            student.waitFor([&] { return countNodes(student, lab::NodeKind::Alertmanager) == 3; }), student.story());
        QCOMPARE(countNodes(student, lab::NodeKind::Prometheus), 1);
        QCOMPARE(student.snapshot()->site.machines.size(), std::size_t{3});
        QCOMPARE(student.snapshot()->site.zones.size(), std::size_t{2});
    }

    void buildsClusterByKeyboard()
    {
        LabWindow lab;
        Student student(lab.window());
        student.key(Qt::Key_N, Qt::ControlModifier);
        QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("startCluster"));
        QVERIFY(student.tabToName(QStringLiteral("count:target")));
        student.key(Qt::Key_3);
        QVERIFY(!lab.window().pages().cluster()->buildCard()->preview()->cardRect(QStringLiteral("webhook")).isEmpty());
        QVERIFY(student.tabToName(QStringLiteral("startCluster")));
        student.key(Qt::Key_Return);
        QVERIFY2(student.waitFor([&] { return countNodes(student, lab::NodeKind::Target) == 3; }), student.story());
        student.key(Qt::Key_Left, Qt::AltModifier); // back to the cluster page
        QVERIFY(lab.window().pages().cluster()->isVisible());
        student.key(Qt::Key_Left, Qt::AltModifier);
        QVERIFY(lab.window().homePage()->isVisible());
    }

    /// Dropping a plain alertmanager.yml on the window starts a lab with at least one Alertmanager. The file stays
    /// unchanged, and the lab's network reach is Reach::Lab.
    void startsClusterFromDroppedFile()
    {
        const UserConfigFolder folder;
        const auto path = folder.writeAlertmanager();
        const auto before = UserConfigFolder::read(path);
        LabWindow lab;
        Student student(lab.window());
        QVERIFY(dropFiles(lab.window(), {path}));
        QVERIFY2(student.waitFor(
                     [&] { return lab.window().isInLab() && countNodes(student, lab::NodeKind::Alertmanager) > 0; }),
            qPrintable(lab.window().pages().cluster()->openCard()->errorText()));
        QCOMPARE(UserConfigFolder::read(path), before);
        QCOMPARE(int(lab.window().controller().options().reach), int(Reach::Lab));
    }

    /// The result of a read can arrive only in the event loop, so the first read is still unfinished when it ends.
    void endedReadStartsNothing_data()
    {
        QTest::addColumn<bool>("isCanceled");
        QTest::newRow("canceled") << true;
        QTest::newRow("replaced") << false;
    }
    void endedReadStartsNothing()
    {
        QFETCH(const bool, isCanceled);
        const UserConfigFolder folder;
        LabWindow lab;
        QSignalSpy starts(lab.window().pages().cluster(), &ClusterPage::startRequested);
        lab.window().fileOpener().open({folder.writeCompose()});
        auto* progress = lab.window().findChild<QWidget*>(QStringLiteral("openProgress"));
        QVERIFY(progress != nullptr && starts.isEmpty());
        if (isCanceled) {
            progress->findChild<QPushButton*>()->click();
            QVERIFY(test::waitForOpenedFiles(lab.window()) && starts.isEmpty());
        }
        test::openFiles(lab.window(), {folder.writeAlertmanager()});
        QCOMPARE(starts.size(), 1);
        QCOMPARE(lab.page().cluster()->panel()->start().title, QStringLiteral("alertmanager.yml"));
    }

    void rejectsUnsupportedOrMissingFiles()
    {
        const UserConfigFolder folder;
        const auto imagePath = folder.write(QStringLiteral("holiday.png"), "PNG");
        LabWindow lab;
        QVERIFY(!dropFiles(lab.window(), {imagePath}));
        QVERIFY(!dropFiles(lab.window(), {folder.path() + QStringLiteral("/missing.yml")}));
        QVERIFY(lab.window().homePage()->isVisible());
    }

    /// Lists invalid files with a part of the expected error. The cluster page must stay open and show that error.
    void reportsInvalidFile_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("no YAML") << QByteArray("route:\n  receiver: [a\nreceivers: []\n") << "alertmanager.yml:";
        QTest::newRow("no such receiver")
            << QByteArray("route: {receiver: pagr}\nreceivers: [{name: pager}]\n") << "pagr";
        QTest::newRow("nothing about alerts") << QByteArray("hello: world\n") << "no file here describes";
    }

    void reportsInvalidFile()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, expectedText);
        const UserConfigFolder folder;
        const auto path = folder.write(QStringLiteral("alertmanager.yml"), text);
        LabWindow lab;
        test::openFiles(lab.window(), {path});
        const auto* page = lab.window().pages().cluster();
        QVERIFY(page->isVisible());
        QVERIFY2(page->openCard()->errorText().contains(expectedText), qPrintable(page->openCard()->errorText()));
        QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("chooseFiles"));
        lab.picture(
            QStringLiteral("cluster-mistake-") + QString::fromLatin1(QTest::currentDataTag()).replace(u' ', u'-'));
    }

    /// A recent cluster can be restarted or removed from the list. It is hidden while its file is missing.
    void listsRecentClusters()
    {
        const UserConfigFolder folder;
        const auto compose = folder.writeCompose();
        LabWindow lab;
        Student student(lab.window());
        test::openFiles(lab.window(), {compose});
        QVERIFY2(lab.window().isInLab(), qPrintable(lab.window().pages().cluster()->openCard()->errorText()));
        lab.window().goHome();
        student.click(student.find(QStringLiteral("startCluster")));
        QVERIFY(lab.window().isInLab());
        lab.window().goHome();
        RecentCard* card = nullptr;
        const auto isListed = [&] {
            return (card = student.find<RecentCard>(QStringLiteral("recent:compose.yaml"))) != nullptr;
        };
        QVERIFY(student.waitFor(isListed));
        QVERIFY2(card->accessibleName().contains(QStringLiteral("error")), qPrintable(card->accessibleName()));
        lab.pictures(QStringLiteral("cluster-recent"));
        student.click(card);
        QVERIFY(test::waitForOpenedFiles(lab.window()) && lab.window().isInLab());
        QVERIFY(QFile::remove(compose));
        lab.window().goHome();
        QVERIFY(student.waitFor([&] { return !isListed(); }));
        folder.writeCompose(); // as if its drive were mounted again
        lab.window().labOpener().showClusterPage();
        QVERIFY(student.waitFor(isListed));
        Q_EMIT card->removeRequested();
        QVERIFY(
            student.waitFor([&] { return student.find<RecentCard>(QStringLiteral("recent:Built here")) != nullptr; }));
        QVERIFY(!student.find<RecentCard>(QStringLiteral("recent:compose.yaml")));
    }

    void buttonsFitAtAllSizes_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("small") << QSize(1024, 640) << 1.0;
        QTest::newRow("narrow") << QSize(700, 900) << 1.0;
        QTest::newRow("large-200") << QSize(1440, 900) << 2.0;
    }

    void buttonsFitAtAllSizes()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        LabWindow lab(size);
        const auto name = QString::fromLatin1(QTest::currentDataTag());
        lab.picture(QStringLiteral("home-own-") + name);
        lab.window().labOpener().showClusterPage();
        lab.picture(QStringLiteral("cluster-new-") + name);
        // No button may be clipped horizontally, at any width.
        const auto* page = lab.window().pages().cluster();
        for (const auto* button : page->findChildren<QPushButton*>()) {
            const int left = button->mapTo(page, QPoint()).x();
            QVERIFY2(!button->isVisible() || (left >= 0 && left + button->width() <= page->width()),
                qPrintable(button->text()));
        }
    }
};

HALAB_TEST(ClusterPageTest, "cluster_page")

#include "cluster_page_test.moc"
