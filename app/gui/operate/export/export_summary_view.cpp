#include "gui/operate/export/export_summary_view.h"

#include "base/text.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/verdict/verdict_view.h"

#include <QVBoxLayout>

namespace halab::app {

namespace {

const char* labelRoleOf(exports::ExportSummaryLine::Tone tone)
{
    switch (tone) {
    case exports::ExportSummaryLine::Tone::Good:
        return "ok";
    case exports::ExportSummaryLine::Tone::Warning:
        return "pending";
    case exports::ExportSummaryLine::Tone::Error:
        return "error";
    case exports::ExportSummaryLine::Tone::Plain:
        break;
    }
    return "";
}

} // namespace

ExportSummaryView::ExportSummaryView(QWidget* parent)
    : QFrame(parent)
    , m_column(new QVBoxLayout(this))
    , m_verdict(new VerdictView(this))
{
    setObjectName(QStringLiteral("exportSummary"));
    setAccessibleName(tr("Summary of the export"));
    m_column->setContentsMargins(18, 10, 14, 10);
    m_column->setSpacing(2);
    m_column->addWidget(m_verdict);
}

void ExportSummaryView::setExport(const exports::ExportResult& exported, bool isTried)
{
    const auto verdict = isTried
        ? exports::verdictToShow(exported)
        : drill::ClusterVerdict{.sentence = tr("HA Lab is trying these files in a simulation…").toStdString()};
    m_verdict->setVerdict(verdict.value_or(drill::ClusterVerdict()));
    m_verdict->setVisible(verdict.has_value());
    setLines(exports::summarizeExport(exported));
}

void ExportSummaryView::setMessage(const std::string& text, exports::ExportSummaryLine::Tone tone)
{
    m_verdict->hide();
    setLines({{.tone = tone, .text = text}});
}

void ExportSummaryView::setLines(const std::vector<exports::ExportSummaryLine>& lines)
{
    qDeleteAll(findChildren<WrapLabel*>(Qt::FindDirectChildrenOnly));
    const auto addLabel = [this](const std::string& text, const char* role) {
        auto* label = makePlainLabel(sanitizeText(text), role, this);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        m_column->addWidget(label);
        label->show();
        return label;
    };
    for (const exports::ExportSummaryLine& line : lines) {
        if (line.listsMissingValues) { // The overview lists them below.
            if (!line.details.empty())
                addLabel(joined(line.details, " "), "muted");
            continue;
        }
        QLabel* label = addLabel(line.text, labelRoleOf(line.tone));
        if (line.tone == exports::ExportSummaryLine::Tone::Error)
            label->setStyleSheet(QStringLiteral("font-weight: 600"));
        if (!line.details.empty())
            addLabel(joined(line.details, " "), "muted")->setIndent(fontMetrics().height());
    }
}

QString ExportSummaryView::text() const
{
    QStringList out;
    for (const auto* label : findChildren<WrapLabel*>())
        if (label->isVisibleTo(this))
            out << label->text();
    return out.join(u'\n');
}

} // namespace halab::app
