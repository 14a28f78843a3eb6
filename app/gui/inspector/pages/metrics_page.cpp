#include "gui/inspector/pages/metrics_page.h"

#include "common/line_filter.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_access.h"

namespace halab::app {

MetricsPage::MetricsPage(LabAccess& lab, QWidget* parent)
    : FilteredTextPage(tr("Metrics"), parent)
    , m_lab(lab)
{
}

void MetricsPage::open(const InspectionTarget& /*inspected*/)
{
    ++m_generation;
    textView()->clear();
}

void MetricsPage::show(const InspectionTarget& inspected)
{
    if (const auto reason = unavailableReason(inspected); !reason.isEmpty())
        return showText(reason);
    m_lab.request(inspected.node, "GET", "/metrics", {}, this,
        [this, generation = m_generation](const LabAccess::Answer& response) {
            const bool isSelecting = textView()->hasFocus() && textView()->textCursor().hasSelection();
            if (generation != m_generation || isSelecting)
                return;
            auto lines = QString::fromUtf8(response.body).split(u'\n', Qt::SkipEmptyParts);
            if (response.status == 200)
                lines.removeIf([this](const QString& line) {
                    return line.startsWith(u'#') || !matchesLineFilter(line, filter());
                });
            showText(lines.isEmpty() ? noMatchText() : sanitizeText(lines.join(u'\n')));
        });
}

} // namespace halab::app
