#include "gui/operate/pair/pair_summary_view.h"

#include "base/text.h"
#include "deploy/pair_files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QAbstractTextDocumentLayout>
#include <QCoreApplication>
#include <QGridLayout>
#include <QTextEdit>
#include <QVBoxLayout>

namespace halab::app {

namespace {

const char* roleOfOutcome(pairing::PageOutcome outcome)
{
    switch (outcome) {
    case pairing::PageOutcome::OnePage:
        return "ok";
    case pairing::PageOutcome::NoPage:
        return "error";
    case pairing::PageOutcome::NotTried:
        return "muted";
    default:
        return "pending";
    }
}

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
        if (!result.failures.empty())
            addFailures(result.failures);
        addSection(tr("Not certain"), result.assumptions, "muted");
        addSection(tr("Still single"), result.stillSingle, "");
        addSection(tr("Notes"), result.notes, "");
        if (!result.rollout.empty())
            addHeading(tr("Then"));
        if (result.files.contains(deploy::pairStepsFileName))
            m_column->addWidget(makeLabel(
                tr("The patch saves these steps in %1.").arg(QLatin1String(deploy::pairStepsFileName)), "muted"));
        for (int number = 0; const pairing::RolloutStep& step : result.rollout) {
            m_column->addWidget(makeLabel(sanitizeLine(std::to_string(++number) + ". " +
                                              (step.machine.empty() ? "" : step.machine + ": ") + step.text),
                ""));
            if (const auto commands = formatCommands(step); !commands.empty())
                addCommands(commands);
        }
    }

private:
    WrapLabel* makeLabel(const QString& text, const char* role)
    {
        auto* label = new WrapLabel(this);
        label->setText(text);
        label->setProperty("role", role);
        return label;
    }

    void addHeading(const QString& title)
    {
        m_column->addSpacing(Theme::letter() / 2);
        m_column->addWidget(makeLabel(title, "section"));
    }

    void addSection(const QString& title, const std::vector<std::string>& items, const char* role)
    {
        if (!items.empty())
            addHeading(title);
        for (const std::string& item : items)
            m_column->addWidget(makeLabel(sanitizeLine(item), role));
    }

    void addFailures(const std::vector<pairing::FailureComparison>& failures)
    {
        addHeading(tr("Tried in a simulation"));
        auto* table = new QGridLayout;
        for (int column = 0; const QString& title : {tr("If this fails"), tr("Today"), tr("As a pair")}) {
            table->setColumnStretch(column, column == 0 ? 2 : 1);
            table->addWidget(makeLabel(title, "muted"), 0, column++);
        }
        for (int row = 0; const pairing::FailureComparison& failure : failures) {
            table->addWidget(makeLabel(sanitizeLine(failure.failure), ""), ++row, 0);
            for (int column = 0; const pairing::PageOutcome outcome : {failure.before, failure.after})
                table->addWidget(
                    makeLabel(sanitizeLine(describeOutcome(outcome)), roleOfOutcome(outcome)), row, ++column);
        }
        m_column->addLayout(table);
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
