// Tests exporting an Alertmanager's silences to a file, importing them again, and the error messages for invalid files.

#include "app/lab_window.h"
#include "gui/inspector/pages/silence_dialog.h"
#include "gui/inspector/pages/silence_tools.h"
#include "gui/kit/widgets/card_list.h"
#include "support/registry.h"

#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>
#include <array>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class SilenceToolsTest : public QObject {
    Q_OBJECT

    static void writeFile(const QString& path, const QByteArray& text)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(text), text.size());
    }

    static void createSilence(Student& student, MainWindow& window)
    {
        bool isCreated = false;
        window.controller().request(QStringLiteral("alertmanager-1"), "POST", "/api/v2/silences",
            R"({"matchers":[{"name":"job","value":"backup","isRegex":false,"isEqual":true}],"startsAt":"2020-01-01T00:00:00Z",)"
            R"("endsAt":"2099-01-01T00:00:00Z","createdBy":"me","comment":"new disks"})",
            &window, [&](const LabController::Answer& answer) { isCreated = answer.status == 200; });
        QVERIFY(student.waitFor([&] { return isCreated; }));
    }

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    }

    void exportsAndImportsSilences()
    {
        const QTemporaryDir folder;
        const auto path = folder.filePath(QStringLiteral("silences.json"));
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        lab.page().select(QStringLiteral("alertmanager-1"));
        auto* inspector = lab.page().inspector();
        inspector->tabs()->setCurrent(QStringLiteral("silences"));
        auto* tools = inspector->findChild<SilenceTools*>();
        QVERIFY(tools && student.waitFor([&] { return tools->isVisible(); }));
        const auto statusMismatch = [&](const QString& text) {
            const bool hasAppeared = student.waitFor([&] { return tools->statusText().contains(text); });
            return hasAppeared ? QString() : QStringLiteral("it says: ") + tools->statusText();
        };

        tools->saveTo(path);
        QCOMPARE(statusMismatch(QStringLiteral("has no silence")), QString());
        createSilence(student, lab.window());
        tools->saveTo(path);
        QCOMPARE(statusMismatch(QStringLiteral("1 silence saved to silences.json")), QString());
        lab.pictures(QStringLiteral("silences-saved"));

        tools->importFrom(path);
        QCOMPARE(statusMismatch(QStringLiteral("1 silence imported")), QString());
        writeFile(path, "route: {receiver: x}");
        tools->importFrom(path);
        QCOMPARE(
            statusMismatch(QStringLiteral("silences.json was not imported: the file is not valid JSON")), QString());
        lab.window().resize(1024, 640);
        lab.pictures(QStringLiteral("silences-wrong-file"));
        tools->importFrom(folder.filePath(QStringLiteral("missing.json")));
        QCOMPARE(statusMismatch(QStringLiteral("missing.json was not imported")), QString());
        tools->saveTo(folder.path()); // a directory cannot be written as a file
        QCOMPARE(statusMismatch(QStringLiteral("Not saved")), QString());

        lab.page().select(QStringLiteral("alertmanager-2"));
        QCOMPARE(tools->statusText(), QString());
    }

    /// The reason why the buttons are disabled appears in a tooltip. It also appears on the page, for users without a
    /// mouse.
    void disablesButtonsWhileNodeIsDown()
    {
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        lab.page().select(QStringLiteral("alertmanager-1"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("silences"));
        const auto perform = [&](const char* fault) {
            lab.window().controller().perform({.fault = fault, .node = "alertmanager-1", .otherNode = {}});
        };
        const auto waitForButtonsEnabled = [&](bool expected) {
            return student.waitFor([&] {
                return std::ranges::all_of(std::array{"newSilence", "saveSilences", "importSilences"},
                    [&](const char* name) { return student.find(QString::fromLatin1(name))->isEnabled() == expected; });
            });
        };
        const auto showsReason = [&](const QString& reasonText) {
            return student.find(QStringLiteral("newSilence"))->toolTip().contains(reasonText) && student.waitFor([&] {
                const auto labels = lab.page().inspector()->cards()->findChildren<QLabel*>();
                return std::ranges::any_of(labels,
                    [&](const QLabel* label) { return label->isVisible() && label->text().contains(reasonText); });
            });
        };
        QVERIFY(waitForButtonsEnabled(true));
        perform("pause");
        QVERIFY(waitForButtonsEnabled(false) && showsReason(QStringLiteral("is paused")));
        perform("resume");
        QVERIFY(waitForButtonsEnabled(true));
        perform("stop");
        QVERIFY(waitForButtonsEnabled(false) && showsReason(QStringLiteral("is not running")));
        lab.pictures(QStringLiteral("silences-node-down"));
        perform("start");
        QVERIFY(waitForButtonsEnabled(true));
    }

    /// The size must not depend on whether the dialog's last line wraps.
    void silenceDialogKeepsSizeWhileTyping()
    {
        LabController controller;
        SilenceDialog dialog(controller, QStringLiteral("alertmanager-1"));
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        const auto size = dialog.size();
        auto* matchers = dialog.findChild<QLineEdit*>(QStringLiteral("matchers"));
        for (const auto* text :
            {"", "job", "job=\"backup\"", "job=\"backup\", something that is no matcher at all, and long"}) {
            matchers->setText(QString::fromLatin1(text));
            test::waitForStableLayout();
            QCOMPARE(dialog.size(), size);
        }
    }

    void savesToFileChosenInDialog()
    {
        const QTemporaryDir folder;
        const auto path = folder.filePath(QStringLiteral("mine.json"));
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        lab.page().select(QStringLiteral("alertmanager-1"));
        lab.page().inspector()->tabs()->setCurrent(QStringLiteral("silences"));
        student.click(student.find(QStringLiteral("saveSilences")));
        QLineEdit* name = nullptr;
        QVERIFY(student.waitFor(
            [&] { return (name = student.find<QLineEdit>(QStringLiteral("fileNameEdit"))) != nullptr; }));
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        QVERIFY(student.waitFor([&] { return QFile::exists(path); }));
    }
};

HALAB_TEST(SilenceToolsTest, "silence_tools")
#include "silence_tools_test.moc"
