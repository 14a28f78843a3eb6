// Tests the consent dialog for external labs. The dialog must list what the lab will start. The lab's network reach is
// extended beyond its own nodes only if the student agrees.

#include "app/lab_window.h"
#include "gui/shell/opening/lab_consent_dialog.h"
#include "support/registry.h"

#include <QCheckBox>
#include <QFile>
#include <QLabel>
#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class LabConsentTest : public QObject {
    Q_OBJECT

    /// A lab in a temporary folder whose Alertmanager has a webhook with the given URL.
    struct TemporaryLab {
        explicit TemporaryLab(const QByteArray& url)
        {
            write("am.yml", "route: {receiver: w}\nreceivers: [{name: w, webhook_configs: [{url: '" + url + "'}]}]\n");
            write("lab.yaml", R"(halab: 1
id: silence-sync
title: A lab that somebody <b>passed on</b>
runtimes: [simulated]
timings: {t: {}}
topology:
  nodes:
    am-1: {kind: alertmanager, publish: {9093: 19093}, files: {/c: am.yml}, args: {config.file: /c}}
    hook: {kind: receiver}
ready: [{id: r, title: ready, node: {name: am-1, state: running}, eventually: {within: 60s}}]
steps:
  - id: s
    title: A step
    text: Stop it.
    kind: do
    solve: [{stop: {node: hook}}]
    checks: [{id: c, title: stopped, points: 100, node: {name: hook, state: stopped}, eventually: {within: 60s}}]
)");
        }
        void write(const char* name, const QByteArray& text) const
        {
            QFile file(folder.filePath(QString::fromLatin1(name)));
            if (file.open(QIODevice::WriteOnly))
                file.write(text);
        }
        QTemporaryDir folder;
    };

    static LabConsentDialog* consentDialog(LabWindow& lab) { return lab.window().findChild<LabConsentDialog*>(); }
    static Reach networkReach(LabWindow& lab) { return lab.window().controller().options().reach; }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void builtInLabsNeedNoConsent()
    {
        LabWindow lab;
        lab.window().openLab(QStringLiteral("silence-sync"), {});
        QVERIFY(!consentDialog(lab));
        QVERIFY(lab.window().isInLab());
        QCOMPARE(int(networkReach(lab)), int(Reach::Lab));
    }

    void externalLabsNeedConsent()
    {
        const TemporaryLab folder("https://site.example/hook");
        LabWindow lab;
        lab.window().openFolder(folder.folder.path(), {});
        auto* dialog = consentDialog(lab);
        QVERIFY(dialog);
        QVERIFY(!lab.window().isInLab());
        QStringList texts;
        for (const auto* label : dialog->findChildren<QLabel*>()) {
            QCOMPARE(int(label->textFormat()), int(Qt::PlainText));
            texts << label->text();
        }
        const auto dialogText = texts.join(u'\n');
        for (const char* expected : {"A lab that somebody <b>passed on</b>", "am-1 (Alertmanager)",
                 "hook (webhook receiver)", "127.0.0.1:19093 (am-1)", "am.yml", "site.example:443"})
            QVERIFY2(dialogText.contains(QString::fromLatin1(expected)), qPrintable(dialogText));
        test::saveScreenshot(*dialog, QStringLiteral("opening-light"));
        Theme::instance().apply(Theme::Mode::Dark);
        test::saveScreenshot(*dialog, QStringLiteral("opening-dark"));
        Theme::instance().apply(Theme::Mode::Light);
        lab.window().resize(1000, 640);
        dialog->resize(dialog->minimumSizeHint());
        test::saveScreenshot(*dialog, QStringLiteral("opening-small"));

        dialog->reject();
        QVERIFY(!lab.window().isInLab());
        QTRY_VERIFY_WITH_TIMEOUT(!consentDialog(lab), test::waitTimeoutMs);
        lab.window().openFolder(folder.folder.path(), {}); // a rejection is not remembered
        QVERIFY(consentDialog(lab));
        consentDialog(lab)->findChild<QPushButton*>(QStringLiteral("open"))->click();
        QVERIFY(lab.window().isInLab());
        QCOMPARE(int(networkReach(lab)), int(Reach::Lab));
        Student student(lab.window());
        QVERIFY2(student.reaches(QStringLiteral("s")), student.story());
        lab.picture(QStringLiteral("lab-from-elsewhere"));
    }

    void consentExpiresWhenContentChanges()
    {
        const TemporaryLab folder("http://127.0.0.1:19099/");
        LabWindow lab;
        lab.window().openFolder(folder.folder.path(), {});
        QVERIFY(consentDialog(lab));
        consentDialog(lab)->findChild<QCheckBox*>(QStringLiteral("leaves"))->click();
        consentDialog(lab)->accept();
        QCOMPARE(int(networkReach(lab)), int(Reach::Loopback));
        QTRY_VERIFY_WITH_TIMEOUT(!consentDialog(lab), test::waitTimeoutMs);
        lab.window().goHome();
        lab.window().openFolder(folder.folder.path(), {});
        QVERIFY(!consentDialog(lab));
        QCOMPARE(int(networkReach(lab)), int(Reach::Loopback));
        lab.window().goHome();
        folder.write("am.yml",
            "route: {receiver: w}\nreceivers: [{name: w, webhook_configs: [{url: 'http://127.0.0.1:19098/'}]}]\n");
        lab.window().openFolder(folder.folder.path(), {});
        QVERIFY(consentDialog(lab));
    }
};

HALAB_TEST(LabConsentTest, "opening")

#include "opening_test.moc"
