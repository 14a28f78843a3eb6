// Tests the settings beside the picture in the real window: forms, files of replicas, several cards, and the way back.

#include "app/lab_window.h"
#include "convert/design_deployment.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/cluster_panel.h"
#include "gui/operate/editor/changes_view.h"
#include "gui/operate/editor/settings_form.h"
#include "gui/operate/editor/topology_editor.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/pair_list.h"
#include "gui/shell/clusters/alert_following.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/shell/clusters/cluster_tools.h"
#include "gui/shell/clusters/side_panel.h"
#include "gui/shell/menus/node_commands.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "pairing/pair_inputs.h"
#include "support/company_design.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;

class SidePanelTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LabWindow> m_lab;
    std::unique_ptr<test::Student> m_student;

    ClusterTools& tools() { return *m_lab->page().cluster(); }
    const lab::DesignState& state() { return tools().editing().state(); }
    TopologyView& view() { return *m_lab->page().topology(); }

    void open(const ClusterStart& start)
    {
        m_lab->window().labOpener().openCluster(start);
        QVERIFY(m_student->waitFor([&] { return view().snapshot() && !state().design.title.empty(); }));
    }
    bool showsCard(const char* name)
    {
        return m_student->waitFor([&] { return view().plan().cardOf(name) != nullptr; });
    }
    bool reachesStep(std::size_t count)
    {
        return m_student->waitFor([&] { return state().undoCount == count; });
    }
    void fill(const lab::FormValues& values)
    {
        for (const bool choosesService : {true, false})
            for (const auto& [key, value] : values) {
                if ((key == "service") != choosesService)
                    continue;
                QWidget* input = m_student->find(QString::fromStdString("field:" + key));
                QVERIFY2(input, key.c_str());
                if (auto* box = qobject_cast<QComboBox*>(input))
                    box->setCurrentIndex(box->findData(QString::fromStdString(value)));
                else if (auto* line = qobject_cast<QLineEdit*>(input))
                    line->setText(QString::fromStdString(value));
                else
                    qobject_cast<QPlainTextEdit*>(input)->setPlainText(QString::fromStdString(value));
            }
    }
    void openCompanyDesign()
    {
        open(emptyCluster());
        for (const lab::DesignEdit& edit : test::companyDesignEdits())
            tools().editing().request(edit);
        QVERIFY(showsCard("heartbeat"));
        m_student->click(m_lab->page().bottomPane()->tabs()->button("routing"));
        QVERIFY(showsReceivers("heartbeat on-call team"));
    }

    bool showsReceivers(const QString& expected)
    {
        const auto& table = tools().editing().routingTable();
        return m_student->waitFor([&] {
            QStringList names;
            for (int row = 0; row < table.rowCount(); ++row)
                if (table.item(row, 2))
                    names << table.item(row, 2)->text();
            return table.isVisible() && names.join(u' ') == expected;
        });
    }

    /// Waits for a dialog with this button, presses it, and returns the dialog's texts.
    QString answer(const char* button)
    {
        if (!m_student->waitFor([&] { return m_student->find(button) != nullptr; }))
            return {};
        QString out;
        for (const auto* label : m_student->find(button)->window()->findChildren<QLabel*>())
            out += label->text();
        qobject_cast<QAbstractButton*>(m_student->find(button))->click();
        return out;
    }

    static QByteArray readFile(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void writeFile(const QString& path, const QByteArray& text)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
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

    void designsCompanyPairWithoutYaml()
    {
        open(emptyCluster());
        std::size_t steps = 0;
        for (const lab::DesignEdit& edit : test::companyDesignEdits()) {
            m_student->click(m_student->find(QString::fromStdString("add:" + edit.part + edit.name)));
            fill(edit.values);
            if (!edit.part.empty())
                m_student->click(m_student->find("formApply"));
            QVERIFY2(reachesStep(++steps), (edit.part + edit.name).c_str());
        }
        QVERIFY(showsCard("heartbeat"));
        m_student->clickNode("on-call");
        QCOMPARE(m_student->find<WrapLabel>("formEffect")->text().remove(QChar(0x200b)),
            "These rules reach it: InstanceDown, ShopDown, 8 rules about the pair");
        QVERIFY(tools().sidePanel()->form().lines().text().contains(
            "routing_key_file: /etc/alertmanager/secrets/on-call-key"));
        QCOMPARE(view().plan().cardOf("on-call")->routeText, "severity=critical");
        QCOMPARE(view().plan().cardOf("team")->routeText, "everything else");
        m_lab->pictures("design");

        fill({{"routing_key_file", "R0123456789"}});
        m_student->click(m_student->find("formApply"));
        QVERIFY(m_student->find<WrapLabel>("note:routing_key_file")->text().startsWith("Never enter the secret"));
        m_lab->picture("design-wrong-value");
        m_student->click(m_student->find("formDiscard"));
        m_student->click(m_student->find("formTest"));
        QVERIFY(m_student->waitFor(
            [&] { return m_student->find<QPlainTextEdit>("testMessage")->toPlainText().contains("TestAlert"); }));
        QCOMPARE(state().undoCount, steps);
        m_lab->picture("design-test-alert");
        const auto visibleLines = [&](const char* name) {
            m_student->rest();
            const auto* box = m_student->find(name);
            return box->visibleRegion().boundingRect().height() / box->fontMetrics().height();
        };
        QVERIFY(visibleLines("testMessage") >= 8);
        m_student->clickNode("node");
        QVERIFY(visibleLines("field:addresses") >= 4);
        m_student->find("field:name")->setFocus();
        m_student->key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(reachesStep(steps - 1));
    }

    void firedAlertArrivesWhileAServerIsDown()
    {
        openCompanyDesign();
        PairList& list = tools().following().list();
        const auto follows = [&](const char* rule) {
            return tools().following().way() != nullptr && tools().following().way()->title == rule;
        };
        m_student->click(m_student->find("verdictDetails"));
        QVERIFY(m_student->waitFor([&] { return list.isVisible() && list.count() > 3; }));
        list.setFocus();
        for (int i = 0; i < list.count() && !follows("ShopDown"); ++i)
            m_student->key(Qt::Key_Down);
        QVERIFY(follows("ShopDown"));
        QCOMPARE(joined(view().wayCards().value(), " "),
            "alertmanager-1 alertmanager-2 on-call prometheus-1 prometheus-2 shop");
        QVERIFY(m_student->find<WrapLabel>("waySentence")->text().startsWith("Reaches on-call"));
        m_lab->pictures("design-way");
        m_lab->page().nodeCommands()->perform(
            {.fault = "kill", .node = "alertmanager-1", .otherNode = {}, .machineOrZone = {}});
        m_student->click(m_student->find("fireWay"));
        QVERIFY(m_student->hurryUntil([&] { return view().snapshot()->node("on-call")->notificationsFiring > 0; }));
        QCOMPARE(view().snapshot()->node("team")->notificationsFiring, 0);
        m_student->click(m_student->find("fireWay"));
        QVERIFY(m_student->waitFor([&] { return view().snapshot()->manualAlerts.empty(); }));
        list.setFocus();
        m_student->key(Qt::Key_Escape);
        QVERIFY(!view().wayCards());
    }

    void deletesOnlyTheChosenLinkAndNamesWhatElseWouldGo()
    {
        openCompanyDesign();
        const std::size_t steps = state().undoCount;
        auto links = listDesignLinks(state().nodes);
        const auto link = std::ranges::find(links, lab::LinkLayer::Alert, &lab::DesignLink::layer);
        tools().editing().request(makeLinkEdit(lab::DesignEdit::unlink, *link));
        QVERIFY(reachesStep(steps + 1));
        links.erase(link);
        QVERIFY(listDesignLinks(state().nodes) == links);
        tools().editing().request({.verb = lab::DesignEdit::remove, .name = "prometheus-1"});
        QVERIFY(reachesStep(steps + 2));
        tools().editing().request({.verb = lab::DesignEdit::remove, .name = "prometheus-2"});
        QVERIFY(answer("yes").contains("Rule: ShopDown"));
    }

    void largeDesignFoldsItsReplicasAndStaysReadable()
    {
        open(clusterFromCounts({.prometheus = 8, .alertmanagers = 9, .machines = 9, .zones = 3}));
        QVERIFY(showsCard("alertmanager-9"));
        m_student->rest();
        m_lab->pictures("design-large");
        QVERIFY(view().width() * view().height() * 2 >= m_lab->window().width() * m_lab->window().height());
        QCOMPARE(std::ranges::count(view().plan().nodes, lab::NodeKind::Alertmanager, &lab::NodeView::kind), 3);
        QVERIFY(view().scale() * QFontInfo(view().cardStyle().nameFont()).pixelSize() >= 11);
        for (const auto& node : view().plan().nodes)
            QVERIFY2(QRectF(view().rect()).contains(view().cardRect(node.name.c_str())), node.name.c_str());
    }

    void saysWhatAFormOrAMoveTakesFromThePager()
    {
        openCompanyDesign();
        const std::size_t steps = state().undoCount;
        m_student->click(m_student->find("add:receiver"));
        fill({{"name", "web"}, {"channel", "#web"}, {"matchers", "job=\"shop\""}});
        QTest::keyClick(m_student->find("field:name"), Qt::Key_Return);
        QCOMPARE(m_student->find<WrapLabel>("formLosses")->text(),
            "This takes alerts from on-call: InstanceDown of the job shop. They would go to web.");
        QCOMPARE(m_lab->window().focusWidget(), m_student->find("formApply"));
        QVERIFY(showsReceivers("heartbeat web on-call team"));
        m_lab->pictures("design-routes");
        m_student->click(m_student->find("formSendToBoth"));
        QVERIFY(!m_student->find("formLosses"));
        m_student->click(m_student->find("formApply"));
        QVERIFY(reachesStep(steps + 1) && showsReceivers("heartbeat web, and further down on-call team"));

        auto& table = tools().editing().routingTable();
        table.setCurrentCell(2, 0);
        QTest::keyClick(&table, Qt::Key_Up, Qt::ControlModifier);
        QVERIFY(answer("yes").contains("This takes alerts from web: InstanceDown of the job shop."));
        QVERIFY(reachesStep(steps + 2) && showsReceivers("heartbeat on-call web, and further down team"));
        QCOMPARE(table.currentRow(), 1);
        QTest::mousePress(table.viewport(), Qt::LeftButton, {}, table.visualItemRect(table.item(2, 0)).center());
        QTest::mouseRelease(table.viewport(), Qt::LeftButton, {}, table.visualItemRect(table.item(1, 0)).center());
        QVERIFY(reachesStep(steps + 3) && showsReceivers("heartbeat web, and further down on-call team"));
    }

    void warningDoesNotHideTheFieldInUse()
    {
        m_lab->window().resize(1366, 640);
        openCompanyDesign();
        m_student->click(m_student->find("add:receiver"));
        fill({{"name", "web"}, {"channel", "#web"}});
        QWidget* field = m_student->find("field:matchers");
        field->setFocus();
        fill({{"matchers", "alertname!=Watchdog"}});
        QVERIFY(m_student->waitFor([&] { return m_student->find("formLosses") != nullptr; }));
        m_student->rest();
        QCOMPARE(field->visibleRegion().boundingRect(), field->rect());
    }

    void asksBeforeExportingAlertsThatReachNobody()
    {
        openCompanyDesign();
        const std::size_t steps = state().undoCount;
        tools().editing().request(lab::makePartEdit(lab::DesignEdit::removePart, {lab::PartKind::Receiver, "team"}));
        tools().editing().request(test::addPart(lab::PartKind::Rule, {{"preset", "MemoryLow"}}));
        QVERIFY(reachesStep(steps + 2) && showsReceivers("heartbeat on-call nobody"));
        m_student->click(m_student->find("exportCluster"));
        QVERIFY(answer("yes").contains("MemoryLow"));
    }

    void saveLosesNeitherAFormNorAForeignEdit()
    {
        openCompanyDesign();
        const QTemporaryDir folder;
        const QString path = folder.filePath("conf/alertmanager.yml");
        const auto isSaved = [&] { return m_student->waitFor([&] { return !tools().hasUnsavedWork(); }); };
        tools().markSaved(folder.path());
        m_student->clickNode("team");
        QVERIFY(tools().sidePanel()->isAncestorOf(m_student->find("nodeActions")));
        fill({{"channel", "#typed"}});
        QVERIFY(tools().hasUnsavedWork());
        const QSize size = view().size();
        m_student->click(m_student->find("saveCluster"));
        QVERIFY(isSaved() && readFile(path).contains("#typed"));
        m_student->rest();
        QCOMPARE(view().size(), size);
        const auto* notice = m_lab->page().findChild<WrapLabel*>("message");
        QCOMPARE(notice->text(), "The cluster is saved.");
        QVERIFY(notice->parentWidget()->parentWidget()->height() > notice->fontMetrics().height());
        m_lab->picture("design-saved");

        const QByteArray foreign = readFile(path) + "# by a colleague\n";
        writeFile(path, foreign);
        fill({{"api_url_file", "no path"}});
        m_student->click(m_student->find("saveCluster"));
        QVERIFY(answer("discardForm").contains("cannot be applied"));
        QVERIFY(answer("yes").remove(QChar(0x200b)).contains(": conf/alertmanager.yml."));
        QVERIFY(m_student->waitFor([&] { return readFile(path) != foreign; }));
        QCOMPARE(readFile(folder.filePath(".halab-backup/1/conf/alertmanager.yml")), foreign);
    }

    void savesAnOpenedExportOnlyAfterShowingTheChanges()
    {
        const QTemporaryDir folder;
        const std::string project = folder.path().toStdString();
        const auto prepared =
            prepareExport({convert::makeDesignDeployment(test::makeCompanyDesign(), "/lab")}, nullptr, {}, {});
        QVERIFY(saveExport(prepared.value(), planExport(*prepared, project)));
        const QString path = folder.filePath("conf/alertmanager.yml");
        const QByteArray edited = readFile(path).replace("#alerts", "#mine");
        writeFile(path, edited);
        open(clusterFromFiles({folder.path()}).value());
        QVERIFY(lab::readForm(state().design, {lab::PartKind::Receiver, "team"}).values().at("channel") == "#mine");
        tools().editing().request(test::parseFormEdit("receiver team;channel=#drawn"));
        QVERIFY(reachesStep(1));

        const auto saveUntilPageShows = [&] {
            m_student->click(m_student->find("saveCluster"));
            return m_student->waitFor([&] { return m_student->find("exportBack") != nullptr; });
        };
        QVERIFY(saveUntilPageShows());
        const auto* page = m_lab->window().findChild<ExportPage*>();
        m_student->click(m_student->find("exportBack"));
        QVERIFY(m_student->waitFor([&] { return page->isTrialFinished(); }));
        QVERIFY(!QApplication::activeModalWidget() && readFile(path) == edited && tools().hasUnsavedWork());

        QVERIFY(saveUntilPageShows() && m_student->waitFor([&] { return m_student->find("writeChanges") != nullptr; }));
        QWidget* dialog = QApplication::activeModalWidget();
        test::saveScreenshot(*dialog, "export-changes");
        QVERIFY(dialog->findChild<QPlainTextEdit*>()->toPlainText().contains("#drawn") && readFile(path) == edited);
        answer("writeChanges");
        QVERIFY(m_student->waitFor([&] { return !tools().hasUnsavedWork() && view().isVisible(); }));
        QCOMPARE(readFile(path), QByteArray(edited).replace("#mine", "#drawn"));
    }

    void typedFileGoesToAllReplicasAndPictureStaysWhole()
    {
        open(clusterFromCounts({.machines = 2}));
        QVERIFY(showsCard("prometheus-2"));
        m_student->clickNode("prometheus-2");
        m_lab->picture("design-server");
        m_student->click(tools().sidePanel()->tabs().button("files"));
        auto* editor = m_lab->page().inspector()->configurationPage()->findChild<FileEditor*>();
        QVERIFY(m_student->waitFor(
            [&] { return editor->isVisible() && editor->toPlainText().contains("scrape_configs"); }));
        m_lab->picture("design-file");
        for (const auto& node : view().plan().nodes)
            QVERIFY2(QRectF(view().rect()).contains(view().cardRect(node.name.c_str())), node.name.c_str());
        editor->appendPlainText("- {job_name: db, static_configs: [{targets: ['db.example.org:9187']}]}");
        m_student->click(m_student->find("configurationReload"));
        QVERIFY(showsCard("db"));
        QVERIFY(m_student->waitFor([&] {
            return lab::readForm(state().design, {lab::PartKind::Targets, "db"}).replicas.size() == 2;
        }));
        QCOMPARE(state().undoCount, 1U);
    }

    void removesSeveralCardsInOneStep()
    {
        open(clusterFromCounts({}));
        QVERIFY(showsCard("app"));
        const auto count = state().nodes.size();
        for (const char* node : {"prometheus-2", "alertmanager-2"})
            QTest::mouseClick(&view(), Qt::LeftButton, Qt::ControlModifier, view().cardRect(node).center().toPoint());
        m_student->key(Qt::Key_Delete);
        QVERIFY(reachesStep(1));
        QCOMPARE(state().nodes.size(), count - 2);
        m_student->click(m_student->find("undo"));
        QVERIFY(reachesStep(0));
        QCOMPARE(state().nodes.size(), count);
    }

    void appliesPatchOnlyToUnchangedFiles()
    {
        const QTemporaryDir folder;
        QVERIFY(QDir(folder.path()).mkdir("conf"));
        for (const char* name : {"compose.yaml", "conf/prometheus.yml", "conf/alertmanager.yml", "conf/rules.yml"})
            writeFile(folder.filePath(name),
                readFile(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/docs/examples/monitoring/" + name));
        const QString path = folder.filePath("conf/prometheus.yml");
        const QByteArray original = readFile(path);
        open(clusterFromFiles({folder.path()}).value());
        const auto hasError = [&] {
            return std::ranges::any_of(tools().panel()->findings(),
                [](const FindingCard* card) { return card->finding().severity == lint::Severity::Error; });
        };
        QVERIFY(hasError());
        tools().editing().request(lab::makeLinkEdit(
            lab::DesignEdit::link, {.from = "prometheus-1", .to = "alertmanager-2", .layer = lab::LinkLayer::Alert}));
        QVERIFY(m_student->waitFor([&] { return !hasError(); }));
        m_student->click(m_student->find("applyToFiles"));
        QVERIFY(m_student->waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QWidget* dialog = QApplication::activeModalWidget();
        test::saveScreenshot(*dialog, "design-patch");
        QCOMPARE(readFile(path), original);

        writeFile(path, original + "# by a colleague\n");
        dialog->findChild<QAbstractButton*>("applyPatch")->click();
        QVERIFY(dialog->findChild<WrapLabel*>("patchError")->isVisible());
        QCOMPARE(readFile(path), original + "# by a colleague\n");
        writeFile(path, original);
        dialog->findChild<QAbstractButton*>("applyPatch")->click();
        QCOMPARE(readFile(path),
            QByteArray(original).replace(
                "['alertmanager-1:9093']", "['alertmanager-1:9093', \"alertmanager-2:9093\"]"));
    }

    void makesPairOfRestoredFiles()
    {
        const QTemporaryDir folder;
        test::writeTexts(test::readPairInput("compose", {{"\n", "\r\n"}}), folder.path());
        ClusterStart start = clusterFromFiles({folder.path()}).value();
        *start.files = OwnFiles::fromCbor(start.files->toCbor()).value();
        open(start);
        m_student->click(m_student->find("makePair"));
        qobject_cast<QAbstractButton*>(m_student->find("pairSecondMachine"))->click();
        const auto* status = qobject_cast<WrapLabel*>(m_student->find("pairStatus"));
        auto* apply = m_lab->window().findChild<QAbstractButton*>("applyPatch");
        QVERIFY(m_student->waitFor([&] { return status->text().contains("IP addresses"); }));
        QVERIFY(!apply->isEnabled());
        QTest::keyClicks(m_student->find("pairFirstAddress"), "10.0.0.11");
        QTest::keyClicks(m_student->find("pairSecondAddress"), "10.0.0.12");
        QVERIFY(m_student->waitFor([&] { return apply->isEnabled(); }));
        test::saveScreenshot(m_lab->window(), "pair");
        apply->click();
        QVERIFY2(status->text().contains("backup"), qPrintable(status->text()));
        QVERIFY(readFile(folder.filePath("compose.yaml")).contains("--cluster.peer=10.0.0.12:9094\r\n"));
        QVERIFY(readFile(folder.filePath("compose.machine-2.yaml")).contains("alertmanager-2:"));
    }
};

HALAB_TEST(SidePanelTest, "side_panel")
#include "side_panel_test.moc"
