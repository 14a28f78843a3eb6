// Tests "Make it a pair" in the real window, from the single server to the finished pair.

#include "app/lab_window.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "pairing/pair_inputs.h"
#include "support/company_design.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QAbstractButton>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;

class PairPageTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LabWindow> m_lab;
    std::unique_ptr<test::Student> m_student;

    std::size_t countServers(deploy::ServerKind kind)
    {
        return m_lab->page().cluster()->panel()->openedFiles()->deployment().serversOfKind(kind).size();
    }
    std::size_t countCards()
    {
        const auto& snapshot = m_lab->page().topology()->snapshot();
        return snapshot ? std::size_t(std::ranges::count_if(snapshot->nodes,
                              [](const auto& node) { return node.kind == lab::NodeKind::Alertmanager; }))
                        : 0;
    }
    void press(const char* name) { qobject_cast<QAbstractButton*>(m_student->find(name))->click(); }
    bool statusSays(const char* text)
    {
        return m_student->waitFor([&] { return m_student->find<WrapLabel>("pairStatus")->text().contains(text); });
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }
    void init()
    {
        m_lab = std::make_unique<test::LabWindow>(QSize(1366, 768));
        m_student = std::make_unique<test::Student>(m_lab->window());
    }
    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void showsPairAfterChangingFiles_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("path");
        QTest::addColumn<bool>("isOnlyAlertmanager");
        QTest::newRow("a Compose file, on two machines") << "compose"
                                                         << "compose.yaml" << false;
        QTest::newRow("units, only the Alertmanager") << "units"
                                                      << "." << true;
    }
    void showsPairAfterChangingFiles()
    {
        QFETCH(const QString, input);
        QFETCH(const QString, path);
        QFETCH(const bool, isOnlyAlertmanager);
        const QTemporaryDir folder;
        test::writeTexts(test::readPairInput(input.toStdString()), folder.path());
        m_lab->window().labOpener().openCluster(clusterFromFiles({QDir::cleanPath(folder.filePath(path))}).value());
        QVERIFY(m_student->waitFor([&] { return countCards() == 1; }));
        press("makePair");
        press(isOnlyAlertmanager ? "pairOnlyAlertmanager" : "pairSecondMachine");
        if (!isOnlyAlertmanager) {
            QTest::keyClicks(m_student->find("pairFirstAddress"), "10.0.0.11");
            QTest::keyClicks(m_student->find("pairSecondAddress"), "10.0.0.12");
        }
        QVERIFY(m_student->waitFor([&] { return m_student->find("applyPatch")->isEnabled(); }));
        press("applyPatch");
        QVERIFY(statusSays("backup"));
        press("pairBack");
        QVERIFY(m_student->waitFor([&] { return countCards() == 2; }));
        QCOMPARE(countServers(deploy::ServerKind::Prometheus), isOnlyAlertmanager ? 1U : 2U);

        press("makePair");
        QVERIFY(!m_student->find("pairOnlyAlertmanager"));
        QCOMPARE(m_student->find("pairSecondMachine") != nullptr, isOnlyAlertmanager);
        if (isOnlyAlertmanager)
            return;
        QVERIFY(statusSays("a pair already"));
        QVERIFY(!m_student->find("applyPatch")->isEnabled());
    }

    void includesOrNamesEditsOfWindow_data()
    {
        QTest::addColumn<QString>("otherEdit");
        QTest::addColumn<QString>("omission");
        test::addSampledRow("only a rule", "", "");
        test::addSampledRow("and a replica", "alertmanager", "");
        test::addSampledRow("and two replicas", "alertmanager alertmanager", "adds only the second");
    }
    void includesOrNamesEditsOfWindow()
    {
        QFETCH(const QString, otherEdit);
        QFETCH(const QString, omission);
        const QTemporaryDir folder;
        test::writeTexts(test::readPairInput("compose"), folder.path());
        m_lab->window().labOpener().openCluster(clusterFromFiles({folder.path()}).value());
        QVERIFY(m_student->waitFor([&] { return countCards() == 1; }));
        std::vector edits{test::addPart(lab::PartKind::Rule,
            {{"name", "TideLow"}, {"expression", "tide < 1"}, {"for", "5m"}, {"severity", "page"}})};
        for (const QString& kind : otherEdit.split(u' ', Qt::SkipEmptyParts))
            edits.push_back({.verb = lab::DesignEdit::addNode, .name = kind.toStdString()});
        std::size_t appliedCount = 0;
        for (const lab::DesignEdit& edit : edits)
            m_lab->page().cluster()->editing().send(edit, [&] { ++appliedCount; });
        QVERIFY(m_student->waitFor([&] { return appliedCount == edits.size(); }));
        m_lab->window().findChild<QAbstractButton*>("makePair")->click(); // The new part's form is in front of it.
        QVERIFY(m_student->waitFor([&] { return m_student->find("applyPatch")->isEnabled(); }));
        const auto* omissions = m_student->find<WrapLabel>("pairOmissions");
        QVERIFY2(omissions ? !omission.isEmpty() && omissions->text().contains(omission) : omission.isEmpty(),
            omissions ? qPrintable(omissions->text()) : "nothing is named");
        press("applyPatch");
        const auto patched = OwnFiles::read({folder.path()}).value();
        const auto servers = patched.deployment().serversOfKind(deploy::ServerKind::Prometheus);
        QCOMPARE(servers.size(), 2U);
        for (const auto* server : servers)
            QVERIFY(std::ranges::any_of(
                server->prometheus->alerts, [](const auto& rule) { return rule.name.value == "TideLow"; }));
    }

    void opensPairByOneOfItsUnits()
    {
        const auto files = test::readPairInput("debian");
        const auto result = pairing::planPair(deploy::readDeployment(files), {.machines = test::twoMachines});
        const QTemporaryDir folder;
        test::writeTexts(test::withChanges(files, result.files), folder.path());
        const auto start = clusterFromFiles({folder.filePath("etc/default/prometheus")});
        QVERIFY(start);
        QCOMPARE(start->summary, "2 Prometheus, 2 Alertmanagers");
        QCOMPARE(start->files->folder(), folder.path());
    }
};

HALAB_TEST(PairPageTest, "pair_page")
#include "pair_page_test.moc"
