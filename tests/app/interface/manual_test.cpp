// Tests the manual and the About dialog of the Help menu.

#include "app/lab_window.h"
#include "app/screenshots.h"
#include "common/data_folder.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/manual/manual_view.h"
#include "support/registry.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScreen>
#include <QTemporaryDir>
#include <QTextBlock>
#include <QTextTable>

using namespace halab;
using namespace halab::app;
using test::LabWindow;

class ManualTest : public QObject {
    Q_OBJECT

    static void chooseFromMenu(QWidget& window, const QString& text)
    {
        const auto actions = window.findChildren<QAction*>();
        const auto action =
            std::ranges::find_if(actions, [&](const QAction* each) { return each->text().remove(u'&') == text; });
        QVERIFY2(action != actions.end() && (*action)->isVisible(), qPrintable(text));
        (*action)->trigger();
    }

    static QList<QTextCharFormat> formatsOf(const ManualView& view)
    {
        QList<QTextCharFormat> formats;
        for (auto block = view.document()->begin(); block.isValid(); block = block.next())
            for (auto it = block.begin(); !it.atEnd(); ++it)
                formats << it.fragment().charFormat();
        return formats;
    }

    static bool hasAnchor(const ManualView& view, const QString& name)
    {
        return std::ranges::any_of(
            formatsOf(view), [&](const auto& format) { return format.anchorNames().contains(name); });
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void helpMenuOpensManual()
    {
        LabWindow lab;
        chooseFromMenu(lab.window(), "Manual");
        chooseFromMenu(lab.window(), "Manual");
        QCOMPARE(lab.window().findChildren<ManualView*>().size(), 1);
        auto* view = lab.window().findChild<ManualView*>();
        auto* dialog = view->window();
        auto* back = dialog->findChild<QPushButton*>("manualBack");
        auto* contents = dialog->findChild<QListWidget*>();
        QCOMPARE(contents->currentItem()->text(), "Tutorial");
        QCOMPARE(
            contents->count(), QDir(QString::fromStdString(manualFolder()) + "/docs").entryList({"*.md"}).size() + 3);
        QVERIFY(dialog->screen()->availableGeometry().contains(dialog->frameGeometry()));
        QVERIFY(!back->isEnabled());
        test::saveScreenshot(*dialog, "manual-light");

        view->followLink(QUrl("high-availability.md#alertmanagers-take-turns"));
        QCOMPARE(view->page(), "docs/high-availability.md");
        QCOMPARE(view->cursorForPosition({40, 12}).block().text(), "Alertmanagers take turns");
        Theme::instance().apply(Theme::Mode::Dark);
        test::saveScreenshot(*dialog, "manual-dark");
        Theme::instance().apply(Theme::Mode::Light);

        auto* search = dialog->findChild<QLineEdit*>("manualSearch");
        auto* notFound = dialog->findChild<QLabel*>("manualNotFound");
        QTest::keyClicks(search, "GOSSIP\r");
        QCOMPARE(view->textCursor().selectedText(), "gossip");
        QVERIFY(!notFound->isVisible());
        QTest::keyClicks(search, "xyz\r");
        QVERIFY(notFound->isVisible());
        search->setText("compose_file"); // only another page has it
        QTest::keyClick(search, Qt::Key_Return);
        QCOMPARE(view->page(), "docs/deployment-files.md");
        QCOMPARE(view->textCursor().selectedText(), "COMPOSE_FILE");
        QVERIFY(contents->currentItem()->text().startsWith("Deployment files (") && contents->count() < 4);
        const auto* table = qobject_cast<QTextTable*>(view->document()->rootFrame()->childFrames().constLast());
        QVERIFY(table && table->format().cellPadding() > 0);
        test::saveScreenshot(*dialog, "manual-search");

        back->click();
        back->click();
        QCOMPARE(view->page(), "docs/tutorial.md");
        QVERIFY(!back->isEnabled());
    }

    void everyPageShowsItsImagesAndHasTheLinkedHeadings()
    {
        const auto folder = QString::fromStdString(manualFolder());
        ManualView view(folder);
        view.resize(600, 400);
        view.show();
        QStringList pages{"README.md", "CHANGELOG.md"};
        for (const auto& name : QDir(folder + "/docs").entryList({"*.md"}))
            pages << "docs/" + name;
        QMap<QString, QSet<QString>> linkedHeadings;
        int images = 0;
        for (const auto& page : pages) {
            view.visit(page);
            QCOMPARE(view.page(), page);
            for (const auto& format : formatsOf(view)) {
                const QUrl link = QUrl(page).resolved(QUrl(format.anchorHref()));
                if (link.isRelative() && link.hasFragment())
                    linkedHeadings[link.path()] << link.fragment();
                if (const auto image = format.toImageFormat(); image.isValid()) {
                    QVERIFY2(image.width() > 0 && image.width() < view.viewport()->width(), qPrintable(image.name()));
                    ++images;
                }
            }
        }
        QVERIFY(images > 10 && linkedHeadings.size() > 10);
        for (const auto& [page, headings] : linkedHeadings.asKeyValueRange()) {
            view.visit(page);
            for (const auto& heading : headings)
                QVERIFY2(hasAnchor(view, heading), qPrintable(page + "#" + heading));
        }
    }

    void readsNothingOutsideItsFolder()
    {
        const QTemporaryDir root;
        QVERIFY(QDir(root.path()).mkdir("manual"));
        QFile outside(root.filePath("outside.md"));
        QVERIFY(outside.open(QIODevice::WriteOnly) && outside.write("private") > 0 && outside.flush());
        ManualView view(root.filePath("manual"));
        view.visit("README.md");
        QVERIFY2(view.toPlainText().contains("README.md cannot be read"), qPrintable(view.toPlainText()));
        for (const QUrl& link : {QUrl("../outside.md"), QUrl("docs/../../outside.md"), QUrl(outside.fileName()),
                 QUrl::fromLocalFile(outside.fileName())}) {
            view.followLink(link);
            QCOMPARE(view.page(), "README.md");
        }
    }

    void aboutNamesVersionAndLicence()
    {
        LabWindow lab;
        chooseFromMenu(lab.window(), "About HA Lab");
        auto* dialog = QApplication::activeModalWidget();
        QVERIFY(dialog);
        const auto text = dialog->findChild<QLabel*>()->text();
        QVERIFY2(text.contains("HA Lab " HALAB_VERSION) && text.contains("GPL"), qPrintable(text));
        test::saveScreenshot(*dialog, "about");
    }
};

HALAB_TEST(ManualTest, "manual")
#include "manual_test.moc"
