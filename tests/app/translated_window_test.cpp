// Tests the window with pseudo-localization: every translated text is enclosed in markers and made a third longer. A
// text without markers is not translatable, and a text wider than its widget is clipped.

#include "app/course_folder.h"
#include "base/words.h"
#include "base/yaml.h"
#include "common/language.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/operate/export/export_page.h"
#include "gui/teach/present/notes_view.h"
#include "gui/teach/present/projector_view.h"
#include "gui/teach/present/stage.h"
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

constexpr QChar begin(u'⟦'), end(u'⟧');

/// Encloses `text` in markers and pads it by 35% with words that can wrap.
QString marked(const QString& text)
{
    QString more;
    for (auto left = text.size() * 35 / 100; left > 0; left -= 6)
        more += (text.contains(u' ') ? QStringLiteral(" ") : QString()) + QString(std::min<qsizetype>(left, 5), u'~');
    return begin + text + more + end;
}

class Marks : public QTranslator {
public:
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char* /*note*/, int number) const override
    {
        const auto where = QByteArrayView(context);
        if (where.startsWith('Q') && where != QByteArrayView("QObject"))
            return {}; // leave Qt's own texts untranslated
        auto source = QString::fromUtf8(text);
        if (number >= 0 && source.contains(u'|'))
            source = source.section(u'|', number == 1 ? 0 : 1, number == 1 ? 0 : 1);
        return marked(source);
    }
};

std::string engineWords(const char* text, const char* note, int number)
{
    return QCoreApplication::translate("Words", text, note, number).toStdString();
}

/// Writes pseudo-translations (language "xx") of the first exercise and of the course plan.
void translateLab(const test::CourseFolder& course)
{
    const auto machine = makeMachineHost();
    const auto folder = course.path() + QStringLiteral("/silence-sync");
    const auto texts = lab::translatableOf(machine->host().disk(), folder.toStdString());
    QVERIFY(texts.has_value());
    const auto fileOf = [](const lab::Translatable& all) {
        std::string file = "language: xx\nmade_by: people\ntexts:\n";
        for (const auto& one : all.texts) {
            const auto text = (begin + QString::fromStdString(one.text) + end).toStdString();
            file += "  - en: " + yaml::quoteScalar(one.text) + "\n    xx: " + yaml::quoteScalar(text) + "\n";
        }
        return QByteArray::fromStdString(file);
    };
    course.write(QStringLiteral("silence-sync/lab.xx.yaml"), fileOf(*texts));
    const auto plan = lab::loadCoursePlan(machine->host().disk(), course.path().toStdString());
    QVERIFY(plan.has_value());
    course.write(QStringLiteral("course.xx.yaml"), fileOf(lab::translatableOf(*plan)));
}

QString plain(QString text)
{
    static const QRegularExpression tags(QStringLiteral("<[^>]*>"));
    return text.remove(tags).remove(u'&').trimmed();
}

/// Returns true if `text` has only names, addresses, flags, labels, queries and units, which are not translated.
bool isData(const QString& text)
{
    static const QRegularExpression word(QStringLiteral("\\b[A-Za-z][a-z]{2,}\\b")),
        code(QStringLiteral(
            "[\\w.:/=@%*~-]*[0-9_.:/=@%*-][\\w.:/=@%*~-]*|\\{[^}]*\\}|\"[^\"]*\"|Ctrl|Shift|Alt|Prometheus|"
            "Alertmanagers?|PromQL|webhook|LOOPBACK|SIMULATED|silence|English|Deutsch|Français"));
    return !QString(text).remove(code).contains(word);
}

/// Collects the untranslated and the clipped texts of pseudo-localized widgets and menus.
class Reader {
public:
    /// Checks the visible descendants of `root`. `pageName` prefixes the reported entries.
    void read(const QWidget& root, const QString& where)
    {
        for (const auto* widget : root.findChildren<QWidget*>()) {
            if (!widget->isVisible() || widget->size().isEmpty())
                continue;
            const auto* label = qobject_cast<const QLabel*>(widget);
            if (label != nullptr && label->font().families() == Theme::mono().families())
                continue; // a command is not translated, and its tooltip only repeats it in full
            add(where, widget, widget->toolTip());
            add(where, widget, widget->accessibleName());
            if (label != nullptr) {
                if (label->objectName() == u"shows")
                    ofReadme << label->text();
                else
                    add(where, widget, label->text());
                const bool mayBeShort = label->wordWrap() || qobject_cast<const ElidedLabel*>(label) != nullptr;
                if (!mayBeShort && label->sizeHint().width() > label->width() + 1)
                    cut(where, widget, label->text());
            } else if (const auto* button = qobject_cast<const QAbstractButton*>(widget)) {
                add(where, widget, button->text());
                if (!button->text().isEmpty() && button->sizeHint().width() > button->width() + 2)
                    cut(where, widget, button->text());
            } else if (const auto* field = qobject_cast<const QLineEdit*>(widget)) {
                add(where, widget, field->placeholderText());
            } else if (const auto* choices = qobject_cast<const QComboBox*>(widget)) {
                for (int i = 0; i < choices->count(); ++i)
                    add(where, widget, choices->itemText(i));
            } else if (const auto* view = qobject_cast<const QAbstractItemView*>(widget); view && view->model()) {
                for (int i = 0; i < view->model()->columnCount(); ++i)
                    add(where, widget, view->model()->headerData(i, Qt::Horizontal).toString());
            }
        }
    }
    void readMenu(const QList<QAction*>& actions)
    {
        for (const auto* action : actions) {
            add(QStringLiteral("menu"), nullptr, action->text());
            if (action->menu() != nullptr)
                readMenu(action->menu()->actions());
        }
    }

    QStringList forgotten, cutOff;
    QStringList ofReadme; ///< descriptions of an export's commands, taken from its English README

private:
    static QString place(const QString& where, const QWidget* widget)
    {
        return widget == nullptr
            ? where
            : where + u' ' + QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName();
    }
    void add(const QString& where, const QWidget* widget, const QString& text)
    {
        const auto shown = plain(text);
        if (shown.contains(u"taken by another program"))
            return; // an English network error, which appears when a parallel test holds the port
        if (!shown.contains(begin) && !isData(shown) && !std::exchange(m_known[shown], true))
            forgotten << place(where, widget) + QStringLiteral(": ") + shown.left(120);
    }
    void cut(const QString& where, const QWidget* widget, const QString& text)
    {
        if (plain(text).contains(begin) && !std::exchange(m_known[u'|' + text], true))
            cutOff << place(where, widget) + QStringLiteral(": ") + plain(text).left(120);
    }

    QHash<QString, bool> m_known;
};

/// Returns a message for each mnemonic that two entries of the same menu share, including submenus.
QStringList letterCollisions(const QString& menu, const QList<QAction*>& actions)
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
            out << letterCollisions(text, action->menu()->actions());
    }
    return out;
}

} // namespace translated_window

using namespace translated_window;

class TranslatedWindowTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup() { speak(QStringLiteral("en")); }

    void everyTextIsTranslatedAndHasRoom_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("large") << QSize(1440, 900);
        QTest::newRow("small") << QSize(1024, 640);
    }

    void everyTextIsTranslatedAndHasRoom()
    {
        QFETCH(QSize, size);
        Marks marks;
        QCoreApplication::installTranslator(&marks);
        Words::speak("xx", engineWords);
        const auto english = qScopeGuard([&marks] {
            QCoreApplication::removeTranslator(&marks);
            Words::speak("en", nullptr);
        });
        const test::CourseFolder course(3);
        translateLab(course);
        LabWindow lab(size, course.path());
        Student student(lab.window());
        Reader reader;
        const auto look = [&](const char* page) {
            const auto name = QString::fromLatin1(page);
            lab.picture(QStringLiteral("translated-%1-%2").arg(name).arg(size.width()));
            reader.read(lab.window(), name);
        };
        look("home");
        reader.readMenu(lab.window().menuBar()->actions());
        lab.window().labs().showClusterPage();
        look("cluster");
        lab.window().goHome();
        lab.window().openLab(QStringLiteral("silence-sync"), QStringLiteral("classroom"));
        QVERIFY2(student.waitFor([&] { return student.snapshot() && student.snapshot()->guide.ready; }, 60000),
            student.story());
        look("lab");
        for (const char* node : {"alertmanager-1", "webhook", ""}) {
            *node == '\0' ? lab.page().select({}) : lab.page().select(QString::fromLatin1(node));
            look(*node == '\0' ? "figures" : node);
        }
        for (const char* page : {"sequence", "events"}) {
            lab.page().showPage(QString::fromLatin1(page));
            look(page);
        }
        lab.window().teaching().present();
        auto* stage = lab.window().teaching().stage();
        QVERIFY(stage);
        stage->projector().resize(size);
        stage->notes().resize(size);
        stage->notes().show();
        reader.read(stage->projector(), QStringLiteral("projector"));
        reader.read(stage->notes(), QStringLiteral("notes"));
        test::saveScreenshot(stage->projector(), QStringLiteral("translated-projector-%1").arg(size.width()));
        test::saveScreenshot(stage->notes(), QStringLiteral("translated-notes-%1").arg(size.width()));
        lab.window().teaching().endPresentation();
        lab.window().exporting().show();
        QVERIFY(student.waitFor(
            [&] { return lab.window().exporting().page() && lab.window().exporting().page()->isVisible(); }));
        look("export");
        lab.window().goHome();
        lab.window().explainer().explain();
        look("story");
        for (const auto* list : {&reader.forgotten, &reader.cutOff})
            for (const auto& one : *list)
                qWarning().noquote() << (list == &reader.forgotten ? "not translated:" : "cut off:") << one;
        QCOMPARE(reader.forgotten.size(), 0);
        QCOMPARE(reader.cutOff.size(), 0);
        if (!reader.ofReadme.isEmpty()) {
            QEXPECT_FAIL(
                "", "the files of an export are written in English, and so is what its commands show", Continue);
            QVERIFY(reader.ofReadme.first().contains(begin));
        }
    }

    void noTwoEntriesOfAMenuShareALetter_data()
    {
        QTest::addColumn<QString>("language");
        for (const auto& language : languages())
            QTest::newRow(qPrintable(language.name)) << language.code;
    }

    void noTwoEntriesOfAMenuShareALetter()
    {
        QFETCH(QString, language);
        speak(language);
        LabWindow lab;
        const auto bad = letterCollisions(language, lab.window().menuBar()->actions());
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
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
