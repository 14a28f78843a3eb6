// Tests the glossary: completeness in three languages, matching of inflected terms, explanations at a term's first use
// in an exercise, and search.

#include "app/lab_window.h"
#include "common/glossary.h"
#include "gui/kit/widgets/text/glossary_links.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/step_card.h"
#include "gui/views/accessibility/glossary_view.h"
#include "lab/loading/readable.h"
#include "support/registry.h"

#include <QDialog>
#include <QLineEdit>
#include <QMenuBar>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTextEdit>
#include <QToolTip>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace glossary_test {

/// Returns the target of each glossary link in `html`, e.g. "term:3".
QStringList termLinksIn(const QString& html)
{
    static const QRegularExpression linkPattern(QStringLiteral("href=\"(term:\\d+)\""));
    QStringList out;
    for (auto found = linkPattern.globalMatch(html); found.hasNext();)
        out << found.next().captured(1);
    return out;
}

} // namespace glossary_test

class GlossaryTest : public QObject {
    Q_OBJECT

    static QString glossaryText(const QWidget& window)
    {
        return window.findChild<QTextEdit*>(QStringLiteral("glossaryPage"))->toPlainText();
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void isCompleteInEachLanguage_data()
    {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "de", "fr"})
            QTest::newRow(language) << QString::fromLatin1(language);
    }

    void isCompleteInEachLanguage()
    {
        QFETCH(QString, language);
        const Glossary glossary(language.toStdString());
        QVERIFY(glossary.terms().size() >= 25);
        QCOMPARE(glossary.terms().size(), Glossary("en").terms().size());
        QSet<QString> forms;
        for (const auto& term : glossary.terms()) {
            QVERIFY2(!term.name.isEmpty() && term.text.size() > 30, qPrintable(term.name));
            const auto termForms = QSet<QString>(term.forms.begin(), term.forms.end());
            QVERIFY2(!forms.intersects(termForms), qPrintable(term.name + QStringLiteral(" is there twice")));
            forms += termForms;
            if (language == u"en")
                for (const auto& issue : lab::findReadabilityIssues(term.text.toStdString()))
                    QFAIL((term.name.toStdString() + ": " + issue.message).c_str());
        }
    }

    void findsTerms_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedTerms");
        const auto addRow = [](const char* language, const char* text, const char* found) {
            QTest::newRow(text) << QString::fromLatin1(language) << QString::fromUtf8(text) << QString::fromUtf8(found);
        };
        addRow("en", "Its PEERS share one silence.", "peer, silence");
        addRow("en", "After the group wait (not: group) comes group_interval.", "group wait, group, group interval");
        addRow("en", "cluster.peer and peer-group, repositions, silencer", "");
        addRow("en", "Position 0: “firing”.", "position, pending, firing, resolved");
        addRow("en", "Pending samples wait.", "pending samples");
        addRow("de", "Zwei Silences für alle Empfänger, auch in Gruppen.", "Silence, Empfänger, Gruppe");
        addRow("de", "Empfängerliste, Peer-Liste, Gruppenbild", "");
        addRow("fr", "Les Évaluations et les pairs ; l'évaluation.", "évaluation, pair, évaluation");
        addRow("fr", "une paire, réparer", "");
    }

    void findsTerms()
    {
        QFETCH(QString, language);
        QFETCH(QString, text);
        QFETCH(QString, expectedTerms);
        const Glossary glossary(language.toStdString());
        QStringList names;
        for (const auto& use : glossary.findOccurrences(text))
            names << glossary.terms()[use.termIndex].name;
        QCOMPARE(names.join(QStringLiteral(", ")), expectedTerms);
    }

    /// Button and node names are not treated as terms, and each term is linked only once.
    void marksTheFirstUse()
    {
        const auto html = labTextAsHtml("Press *Silences*. The **peer** has `group_wait`, and `group_wait: 5s`. "
                                        "One silence, two silences.");
        const auto terms = findGlossaryTerms(html);
        QCOMPARE(terms.size(), 2);
        QCOMPARE(glossary_test::termLinksIn(linkGlossaryTerms(html, terms)).size(), 2);
        QVERIFY(linkGlossaryTerms(html, terms).contains(QStringLiteral("silence</a>, two silences.")));
        QCOMPARE(linkGlossaryTerms(html, {}), html);
    }

    /// A glossary link is underlined in prose, but not in code. An underline would hide the underscore in group_wait.
    void doesNotUnderlineCodeTerms()
    {
        const auto code = labTextAsHtml("`group_wait`"), prose = labTextAsHtml("A silence.");
        QVERIFY(linkGlossaryTerms(code, findGlossaryTerms(code)).contains(QStringLiteral("text-decoration:none")));
        QVERIFY(
            linkGlossaryTerms(prose, findGlossaryTerms(prose)).contains(QStringLiteral("text-decoration:underline")));
    }

    /// A TermLabel shows a glossary term's definition in its tooltip and in its accessible description.
    void explainsATerm()
    {
        TermLabel label;
        label.resize(300, 60);
        label.showText("A peer answers.", findGlossaryTerms(labTextAsHtml("peer")));
        label.show();
        QVERIFY(QTest::qWaitForWindowExposed(&label));
        QVERIFY(label.accessibleDescription().startsWith(QStringLiteral("peer: Another Alertmanager")));
        QSignalSpy hovered(&label, &QLabel::linkHovered);
        QPoint at(0, label.height() / 2);
        for (; hovered.isEmpty() && at.x() < label.width(); at.rx() += 2)
            QTest::mouseMove(&label, at);
        QVERIFY(!hovered.isEmpty());
        QHelpEvent help(QEvent::ToolTip, at, label.mapToGlobal(at));
        QApplication::sendEvent(&label, &help);
        QVERIFY2(QToolTip::text().startsWith(QStringLiteral("peer: Another")), qPrintable(QToolTip::text()));
        for (const auto& line : QToolTip::text().split(u'\n'))
            QVERIFY(line.size() <= 70);
    }

    void anExerciseExplainsEachTermOnce()
    {
        QSettings().setValue(QStringLiteral("details"), false);
        LabWindow lab;
        Student student(lab.window());
        lab.open(QStringLiteral("ghost"));
        QStringList links;
        for (const auto* label : lab.page().guide()->findChildren<TermLabel*>())
            links << glossary_test::termLinksIn(label->text());
        QVERIFY2(links.size() >= 5, qPrintable(links.join(u' ')));
        QCOMPARE(links.removeDuplicates(), 0);
        lab.pictures(QStringLiteral("glossary-exercise"));
        QSettings().remove(QStringLiteral("details"));
    }

    void typingInHelpDialogSearchesGlossary()
    {
        LabWindow lab;
        Student student(lab.window());
        student.key(Qt::Key_F1);
        auto* dialog = lab.window().findChild<QDialog*>(QStringLiteral("here"));
        QVERIFY(dialog);
        QVERIFY(glossaryText(*dialog).contains(QStringLiteral("notification log")));
        QTRY_VERIFY_WITH_TIMEOUT(dialog->isAncestorOf(QApplication::focusWidget()), test::waitTimeoutMs);
        student.type(QStringLiteral("g")); // moves the focus to the search field
        student.type(QStringLiteral("roup w"));
        QVERIFY2(glossaryText(*dialog).startsWith(QStringLiteral("group wait")), qPrintable(glossaryText(*dialog)));
        student.key(Qt::Key_Return);
        QVERIFY(dialog->isVisible());
        test::saveScreenshot(*dialog, QStringLiteral("glossary-f1"));
        student.type(QStringLiteral("xyz"));
        QVERIFY(glossaryText(*dialog).contains(QStringLiteral("does not contain “group wxyz”")));
        dialog->close();
    }

    void opensOnlyOneGlossaryWindow()
    {
        LabWindow lab;
        for (const bool isDark : {false, true}) {
            Theme::instance().apply(isDark ? Theme::Mode::Dark : Theme::Mode::Light);
            showGlossary(&lab.window());
            showGlossary(&lab.window()); // already open
            const auto windows = lab.window().findChildren<QDialog*>(QStringLiteral("glossary"));
            QCOMPARE(windows.size(), 1);
            test::saveScreenshot(
                *windows.first(), isDark ? QStringLiteral("glossary-dark") : QStringLiteral("glossary-light"));
            windows.first()->close();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        Theme::instance().apply(Theme::Mode::Light);
    }
};

HALAB_TEST(GlossaryTest, "glossary")
#include "glossary_test.moc"
