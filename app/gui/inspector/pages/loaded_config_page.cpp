#include "gui/inspector/pages/loaded_config_page.h"

#include "base/json.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/lab_access.h"

#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace halab::app {

LoadedConfigPage::LoadedConfigPage(LabAccess& lab, QWidget* parent)
    : InspectorPage(parent)
    , m_lab(lab)
    , m_text(new QPlainTextEdit(this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_text);
    m_text->setReadOnly(true);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setAccessibleName(tr("Configuration"));
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    const auto applyTheme = [this] { m_text->setFont(Theme::mono(0.95)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void LoadedConfigPage::open(const InspectionTarget&)
{
    ++m_generation;
    m_text->clear();
}

void LoadedConfigPage::show(const InspectionTarget& inspected)
{
    const bool isPrometheus = inspected.view->kind == lab::NodeKind::Prometheus;
    if (const auto reason = unavailableReason(inspected); !reason.isEmpty())
        return m_text->setPlainText(reason);
    if (isPrometheus && !m_text->document()->isEmpty())
        return; // A Prometheus configuration rarely changes, so don't poll the server for it.
    m_lab.request(inspected.node, "GET", isPrometheus ? "/api/v1/status/config" : "/api/v2/status", {}, this,
        [this, isPrometheus, generation = m_generation](const LabAccess::Answer& response) {
            if (generation == m_generation)
                showResponse(response.status, response.body, isPrometheus);
        });
}

void LoadedConfigPage::showResponse(int status, const QByteArray& body, bool isPrometheus)
{
    const auto json = json::parse(body.toStdString());
    const auto text = !json || status != 200 ? std::string()
        : isPrometheus                       ? (*json)["data"]["yaml"].text()
                                             : (*json)["config"]["original"].text();
    const auto shown = text.empty() ? tr("The server did not send its configuration.") : sanitizeText(text);
    if (m_text->toPlainText() != shown)
        m_text->setPlainText(shown);
}

} // namespace halab::app
