// Tests the window with pseudo-localization, which encloses every translated text in markers and makes it a third
// longer. A text without markers has bypassed translation and fails the test. So does a text that is wider than its
// widget.

#include "app/course/course_folder.h"
#include "base/i18n.h"
#include "base/yaml.h"
#include "common/language.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/operate/export/export_page.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/presentation_windows.h"
#include "gui/teach/present/projector_view.h"
#include "gui/workspace/panes/lab_panes.h"
#include "host/world.h"
#include "lab/loading/translation_check.h"
#include "support/registry.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSet>
#include <QTranslator>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace translated_window {

constexpr QChar beginMarker(u'⟦'), endMarker(u'⟧');

/// Encloses `text` in markers and pads it by 35% with words that can wrap.
QString pseudoTranslate(const QString& text)
{
    QString padding;
    for (auto left = text.size() * 35 / 100; left > 0; left -= 6)
        padding +=
            (text.contains(u' ') ? QStringLiteral(" ") : QString()) + QString(std::min<qsizetype>(left, 5), u'~');
    return beginMarker + text + padding + endMarker;
}

class PseudoTranslator : public QTranslator {
public:
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char* /*disambiguation*/, int number) const override
    {
        const auto contextName = QByteArrayView(context);
        if (contextName.startsWith('Q') && contextName != QByteArrayView("QObject"))
            return {}; // leave Qt's own texts untranslated
        auto source = QString::fromUtf8(text);
        if (number >= 0 && source.contains(u'|'))
            source = source.section(u'|', number == 1 ? 0 : 1, number == 1 ? 0 : 1);
        return pseudoTranslate(source);
    }
};

std::string translateEngineText(const char* text, const char* note, int number)
{
    return QCoreApplication::translate("I18n", text, note, number).toStdString();
}

/// Writes pseudo-translations (language "xx") of the first exercise and of the course plan.
void translateLab(const test::CourseFolder& course)
{
    const auto machine = makeMachineHost();
    const auto folder = course.path() + QStringLiteral("/silence-sync");
    const auto texts = lab::collectTranslatableTexts(machine->host().disk(), folder.toStdString());
    QVERIFY(texts.has_value());
    const auto makeTranslationFile = [](const lab::TranslatableTexts& translatable) {
        std::string file = "language: xx\nmade_by: people\ntexts:\n";
        for (const auto& entry : translatable.texts) {
            const auto text = (beginMarker + QString::fromStdString(entry.text) + endMarker).toStdString();
            file += "  - en: " + yaml::quoteScalar(entry.text) + "\n    xx: " + yaml::quoteScalar(text) + "\n";
        }
        return QByteArray::fromStdString(file);
    };
    course.write(QStringLiteral("silence-sync/lab.xx.yaml"), makeTranslationFile(*texts));
    const auto plan = lab::loadCoursePlan(machine->host().disk(), course.path().toStdString());
    QVERIFY(plan.has_value());
    course.write(QStringLiteral("course.xx.yaml"), makeTranslationFile(lab::collectTranslatableTexts(*plan)));
}

QString stripMarkup(QString text)
{
    static const QRegularExpression tags(QStringLiteral("<[^>]*>"));
    return text.remove(tags).remove(u'&').trimmed();
}

/// Returns true if `text` appears to need no translation. Removes product names, addresses, flags, labels and quoted
/// strings, and checks that no ordinary word of three or more letters remains.
bool isLanguageNeutral(const QString& text)
{
    static const QRegularExpression word(QStringLiteral("\\b[A-Za-z][a-z]{2,}\\b")),
        code(QStringLiteral(
            "[\\w.:/=@%*~-]*[0-9_.:/=@%*-][\\w.:/=@%*~-]*|\\{[^}]*\\}|\"[^\"]*\"|Ctrl|Shift|Alt|Prometheus|"
            "Alertmanagers?|PromQL|webhook|LOOPBACK|SIMULATED|silence|English|Deutsch|Français"));
    return !QString(text).remove(code).contains(word);
}

/// Collects the untranslated and the clipped texts of pseudo-localized widgets and menus.
class TranslationScanner {
public:
    /// Checks the visible descendants of `root`. `pageName` prefixes the reported entries.
    void scanWidgets(const QWidget& root, const QString& pageName)
    {
        for (const auto* widget : root.findChildren<QWidget*>()) {
            if (!widget->isVisible() || widget->size().isEmpty())
                continue;
            const auto* label = qobject_cast<const QLabel*>(widget);
            if (label != nullptr && label->font().families() == Theme::mono().families())
                continue; // a command is not translated, and its tooltip only repeats it in full
            checkTranslated(pageName, widget, widget->toolTip());
            checkTranslated(pageName, widget, widget->accessibleName());
            if (label != nullptr) {
                if (label->objectName() == u"shows")
                    readmeTexts << label->text();
                else
                    checkTranslated(pageName, widget, label->text());
                const bool mayBeShort = label->wordWrap() || qobject_cast<const ElidedLabel*>(label) != nullptr;
                if (!mayBeShort && label->sizeHint().width() > label->width() + 1)
                    reportClipped(pageName, widget, label->text());
            } else if (const auto* button = qobject_cast<const QAbstractButton*>(widget)) {
                checkTranslated(pageName, widget, button->text());
                if (!button->text().isEmpty() && button->sizeHint().width() > button->width() + 2)
                    reportClipped(pageName, widget, button->text());
            } else if (const auto* field = qobject_cast<const QLineEdit*>(widget)) {
                checkTranslated(pageName, widget, field->placeholderText());
            } else if (const auto* choices = qobject_cast<const QComboBox*>(widget)) {
                for (int i = 0; i < choices->count(); ++i)
                    checkTranslated(pageName, widget, choices->itemText(i));
            } else if (const auto* view = qobject_cast<const QAbstractItemView*>(widget); view && view->model()) {
                for (int i = 0; i < view->model()->columnCount(); ++i)
                    checkTranslated(pageName, widget, view->model()->headerData(i, Qt::Horizontal).toString());
            }
        }
    }
    void scanMenu(const QList<QAction*>& actions)
    {
        for (const auto* action : actions) {
            checkTranslated(QStringLiteral("menu"), nullptr, action->text());
            if (action->menu() != nullptr)
                scanMenu(action->menu()->actions());
        }
    }

    QStringList untranslated, clippedTexts;
    QStringList readmeTexts; ///< descriptions of an export's commands, taken from its English README

private:
    static QString formatLocation(const QString& pageName, const QWidget* widget)
    {
        return widget == nullptr
            ? pageName
            : pageName + u' ' + QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName();
    }
    void checkTranslated(const QString& pageName, const QWidget* widget, const QString& text)
    {
        const auto shown = stripMarkup(text);
        if (shown.contains(u"taken by another program"))
            return; // an English network error, which appears when a parallel test holds the port
        if (!shown.contains(beginMarker) && !isLanguageNeutral(shown) && !std::exchange(m_reported[shown], true))
            untranslated << formatLocation(pageName, widget) + QStringLiteral(": ") + shown.left(120);
    }
    void reportClipped(const QString& pageName, const QWidget* widget, const QString& text)
    {
        if (stripMarkup(text).contains(beginMarker) && !std::exchange(m_reported[u'|' + text], true))
            clippedTexts << formatLocation(pageName, widget) + QStringLiteral(": ") + stripMarkup(text).left(120);
    }

    QHash<QString, bool> m_reported;
};

/// Returns a message for each mnemonic that two entries of the same menu share, including submenus.
QStringList mnemonicCollisions(const QString& menu, const QList<QAction*>& actions)
{
    QStringList out;
    QHash<QChar, QString> taken;
    for (const auto* action : actions) {
        const auto text = action->text();
        const auto at = text.indexOf(u'&');
        if (at >= 0 && at + 1 < text.size() && text[at + 1] != u'&') {
            auto& owner = taken[text[at + 1].toLower()];
            if (!owner.isEmpty())
                out << QStringLiteral("%1: “%2” and “%3”").arg(menu, owner, text);
            owner = text;
        }
        if (action->menu() != nullptr)
            out << mnemonicCollisions(text, action->menu()->actions());
    }
    return out;
}

} // namespace translated_window

using namespace translated_window;

class TranslatedWindowTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup() { applyLanguage(QStringLiteral("en")); }

    void everyTextIsTranslatedAndFits_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("large") << QSize(1440, 900);
        QTest::newRow("small") << QSize(1024, 640);
    }

    void everyTextIsTranslatedAndFits()
    {
        QFETCH(QSize, size);
        PseudoTranslator translator;
        QCoreApplication::installTranslator(&translator);
        I18n::setLanguage("xx", translateEngineText);
        const auto restoreEnglish = qScopeGuard([&translator] {
            QCoreApplication::removeTranslator(&translator);
            I18n::setLanguage("en", nullptr);
        });
        const test::CourseFolder course(3);
        translateLab(course);
        LabWindow lab(size, course.path());
        Student student(lab.window());
        TranslationScanner scanner;
        const auto scanPage = [&](const char* page) {
            const auto name = QString::fromLatin1(page);
            lab.picture(QStringLiteral("translated-%1-%2").arg(name).arg(size.width()));
            scanner.scanWidgets(lab.window(), name);
        };
        scanPage("home");
        scanner.scanMenu(lab.window().menuBar()->actions());
        lab.window().labOpener().showClusterPage();
        scanPage("cluster");
        lab.window().goHome();
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QVERIFY2(student.waitFor([&] { return student.snapshot() && student.snapshot()->guide.ready; }, 60000),
            student.story());
        scanPage("lab");
        for (const char* node : {"alertmanager-1", "webhook", ""}) {
            *node == '\0' ? lab.page().select({}) : lab.page().select(QString::fromLatin1(node));
            scanPage(*node == '\0' ? "figures" : node);
        }
        for (const char* page : {"sequence", "events"}) {
            lab.page().showPage(QString::fromLatin1(page));
            scanPage(page);
        }
        lab.window().teaching().present();
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage);
        stage->projector().resize(size);
        stage->notes().resize(size);
        stage->notes().show();
        scanner.scanWidgets(stage->projector(), QStringLiteral("projector"));
        scanner.scanWidgets(stage->notes(), QStringLiteral("notes"));
        test::saveScreenshot(stage->projector(), QStringLiteral("translated-projector-%1").arg(size.width()));
        test::saveScreenshot(stage->notes(), QStringLiteral("translated-notes-%1").arg(size.width()));
        lab.window().teaching().endPresentation();
        lab.window().labExport().show();
        QVERIFY(student.waitFor(
            [&] { return lab.window().labExport().page() && lab.window().labExport().page()->isVisible(); }));
        QVERIFY(student.waitFor([&] { return lab.window().labExport().page()->isUpToDate(); }));
        scanPage("export");
        student.click(student.find(QStringLiteral("tab:file"), lab.window().labExport().page()));
        scanPage("export-files");
        lab.window().goHome();
        lab.window().explainer().explain();
        scanPage("story");
        for (const auto* list : {&scanner.untranslated, &scanner.clippedTexts})
            for (const auto& entry : *list)
                qWarning().noquote() << (list == &scanner.untranslated ? "not translated:" : "cut off:") << entry;
        QCOMPARE(scanner.untranslated.size(), 0);
        QCOMPARE(scanner.clippedTexts.size(), 0);
        if (!scanner.readmeTexts.isEmpty()) {
            QEXPECT_FAIL(
                "", "the files of an export are written in English, and so is what its commands show", Continue);
            QVERIFY(scanner.readmeTexts.first().contains(beginMarker));
        }
    }

    void menuMnemonicsAreUnique_data()
    {
        QTest::addColumn<QString>("language");
        for (const auto& language : availableLanguages())
            QTest::newRow(qPrintable(language.name)) << language.code;
    }

    void menuMnemonicsAreUnique()
    {
        QFETCH(QString, language);
        applyLanguage(language);
        LabWindow lab;
        const auto collisions = mnemonicCollisions(language, lab.window().menuBar()->actions());
        QVERIFY2(collisions.isEmpty(), qPrintable(collisions.join(u'\n')));
        lab.picture(QStringLiteral("home-") + language);
        Student student(lab.window());
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QVERIFY2(student.waitFor([&] { return student.snapshot() && student.snapshot()->guide.ready; }, 60000),
            student.story());
        lab.picture(QStringLiteral("lab-") + language);
        lab.page().select(QStringLiteral("alertmanager-1"));
        lab.window().resize(1024, 640);
        lab.picture(QStringLiteral("lab-small-") + language);
    }
};

HALAB_TEST(TranslatedWindowTest, "translated_window")
#include "translated_window_test.moc"
