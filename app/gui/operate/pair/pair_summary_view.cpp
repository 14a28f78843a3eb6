#include "gui/operate/pair/pair_summary_view.h"

#include "base/text.h"
#include "deploy/pair_files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/verdict/verdict_rows.h"

#include <QAbstractTextDocumentLayout>
#include <QCoreApplication>
#include <QTextEdit>
#include <QVBoxLayout>

namespace halab::app {

namespace {

class PairSummaryView : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(PairSummaryView)

public:
    PairSummaryView(const pairing::PairResult& result, QWidget* parent)
        : QWidget(parent)
        , m_column(new QVBoxLayout(this))
    {
        setObjectName(QStringLiteral("pairSummary"));
        m_column->setContentsMargins(0, 0, 0, 0);
        addSection(tr("Warnings"), result.warnings, "pending");
        if (!result.verdict.rows.empty())
            addVerdict(result);
        addSection(tr("Not certain"), result.assumptions, "muted");
        addSection(tr("Still single"), result.stillSingle, "");
        addSection(tr("Notes"), result.notes, "");
        if (!result.rollout.empty())
            addHeading(tr("Then"));
        if (result.files.contains(deploy::pairStepsFileName))
            addLabel(tr("The patch saves these steps in %1.").arg(QLatin1String(deploy::pairStepsFileName)), "muted");
        for (int number = 0; const pairing::RolloutStep& step : result.rollout) {
            addLabel(sanitizeLine(std::to_string(++number) + ". " + (step.machine.empty() ? "" : step.machine + ": ") +
                         step.text),
                "");
            if (const auto commands = formatCommands(step); !commands.empty())
                addCommands(commands);
        }
    }

private:
    void addLabel(const QString& text, const char* role) { m_column->addWidget(makePlainLabel(text, role, this)); }

    void addHeading(const QString& title)
    {
        m_column->addSpacing(Theme::letter() / 2);
        addLabel(title, "section");
    }

    void addSection(const QString& title, const std::vector<std::string>& items, const char* role)
    {
        if (!items.empty())
            addHeading(title);
        for (const std::string& item : items)
            addLabel(sanitizeLine(item), role);
    }

    void addVerdict(const pairing::PairResult& result)
    {
        addHeading(tr("Tried in a simulation"));
        WrapLabel* sentence = makePlainLabel(sanitizeLine(result.verdict.sentence), "", this);
        sentence->setProperty("role", roleOfTone(result.verdict.tone));
        m_column->addWidget(sentence);
        for (const std::string& weakSpot : describeWeakSpots(result))
            addLabel(sanitizeLine(weakSpot), "");
        auto* rows = new VerdictRows(this);
        m_column->addWidget(rows);
        rows->setRows(result.verdict, &result.verdictToday);
        addLabel(sanitizeLine(result.verdict.scope), "muted");
    }

    /// A label would add invisible characters to what the user copies.
    void addCommands(const std::vector<std::string>& commands)
    {
        auto* view = new QTextEdit(this);
        view->setAccessibleName(tr("Commands"));
        view->setReadOnly(true);
        view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        view->setTabChangesFocus(true);
        view->setFont(Theme::mono());
        view->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        connect(
            view->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, view,
            [view](const QSizeF& size) {
                view->setFixedHeight(int(size.height()) + 1 + view->height() - view->viewport()->height());
            },
            Qt::QueuedConnection);
        view->setPlainText(sanitizeText(joined(commands, "\n")));
        m_column->addWidget(view);
    }

    QVBoxLayout* m_column;
};

} // namespace

QWidget* makePairSummaryView(const pairing::PairResult& result, QWidget* parent)
{
    return new PairSummaryView(result, parent);
}

} // namespace halab::app
