#include "gui/inspector/pages/silence_dialog.h"

#include "alertmanager/config/matcher_parser.h"
#include "alertmanager/config/matcher_utf8.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/form_dialog.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_access.h"
#include "prometheus/rules/heartbeat.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

/// What is said of the matchers wraps at most once.
constexpr int previewLines = 2;

namespace silence_dialog {

/// Parses the matchers of the form as amtool does.
Result<std::vector<model::Matcher>> parseMatchers(const QString& text)
{
    return alertmanager::parseMatchers(text.trimmed().toStdString(), alertmanager::MatcherMode::Fallback);
}

/// Nobody wants to silence the heartbeat.
void addMatcher(QStringList& matchers, const std::string& alert)
{
    if (!alert.empty() && !prometheus::hasHeartbeatName(alert) && alert.find_first_of("\"\\") == std::string::npos)
        matchers << QStringLiteral("alertname=\"%1\"").arg(sanitizeLine(alert));
}

/// One for each alerting rule of the lab's Prometheus servers.
QStringList matchersOfRules(const lab::Snapshot& snapshot)
{
    QStringList matchers;
    for (const auto& answer : snapshot.responses) {
        if (answer.path != "/api/v1/rules" || !answer.body)
            continue;
        const auto all = json::parse(*answer.body).value_or(json::Value());
        const auto& groups = all["data"]["groups"];
        for (std::size_t group = 0; group < groups.size(); ++group) {
            const auto& rules = groups.at(group)["rules"];
            for (std::size_t i = 0; i < rules.size(); ++i)
                if (rules.at(i)["type"].text() == "alerting")
                    addMatcher(matchers, rules.at(i)["name"].text());
        }
    }
    return matchers;
}

} // namespace silence_dialog

SilenceDialog::SilenceDialog(LabAccess& controller, const QString& node, QWidget* parent)
    : QDialog(parent)
    , m_controller(controller)
    , m_node(node)
{
    setObjectName(QStringLiteral("silenceDialog"));
    setWindowTitle(tr("New silence on %1").arg(node));
    setMinimumWidth(460);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 18, 20, 16);
    column->setSpacing(12);
    auto* title = new QLabel(windowTitle(), this);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    column->addWidget(title);
    m_about = makePlainLabel(tr("Matching alerts send no notifications. Gossip takes the silence to the Alertmanagers that "
                        "this one can reach."), "muted", this);
    column->addWidget(m_about);
    auto* form = new QFormLayout;
    form->setVerticalSpacing(10);
    form->setHorizontalSpacing(14);
    form->setLabelAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_matchers = new QLineEdit(this);
    m_matchers->setPlaceholderText(QStringLiteral("alertname=\"…\""));
    m_matchers->setObjectName(QStringLiteral("matchers"));
    m_matchers->setFont(Theme::mono());
    m_span = new ComboBox(this);
    for (const auto& [text, minutes] :
        {std::pair{tr("15 minutes"), 15}, {tr("1 hour"), 60}, {tr("2 hours"), 120}, {tr("1 day"), 1440}})
        m_span->addItem(text, minutes);
    m_span->setCurrentIndex(2);
    m_author = new QLineEdit(QStringLiteral("student"), this);
    m_comment = new QLineEdit(tr("silenced in HA Lab"), this);
    form->addRow(tr("&Matchers"), m_matchers);
    form->addRow(tr("&For"), m_span);
    form->addRow(tr("Created &by"), m_author);
    form->addRow(tr("C&omment"), m_comment);
    for (QWidget* field : std::initializer_list<QWidget*>{m_matchers, m_span, m_author, m_comment}) {
        auto* label = static_cast<QLabel*>(form->labelForField(field));
        label->setMinimumHeight(field->sizeHint().height());
        field->setAccessibleName(label->text().remove(u'&'));
    }
    column->addLayout(form);
    m_preview = makePlainLabel({}, "muted", this);
    m_preview->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_preview->setMinimumHeight(
        previewLines * QFontMetrics(Theme::font()).lineSpacing()); // else the window grows while one types
    m_error = makePlainLabel({}, "error", this);
    m_error->hide();
    column->addWidget(m_preview);
    column->addWidget(m_error);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_create = addDefaultButton(buttons, "create", tr("Create"));
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &SilenceDialog::create);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_matchers, &QLineEdit::textChanged, this, &SilenceDialog::preview);
    preview();
    propose();
}

void SilenceDialog::makeInline()
{
    setWindowFlags(Qt::Widget);
    setMinimumWidth(0);
    layout()->setContentsMargins(14, 10, 14, 10);
    layout()->setSpacing(8);
    m_about->hide();
    for (auto* field : {m_author, m_comment})
        findChild<QFormLayout*>()->setRowVisible(field, false);
    setFocusProxy(m_matchers);
}

/// What the exercise needs; else an alert that the node has now; else one that a rule could fire.
void SilenceDialog::propose()
{
    const auto snapshot = m_controller.snapshot();
    if (!snapshot)
        return;
    if (const auto& needed = snapshot->guide.formDefaults.silenceMatchers; !needed.empty())
        return m_matchers->setText(sanitizeLine(needed));
    m_matchers->setText(silence_dialog::matchersOfRules(*snapshot).value(0));
    const auto onAnswer = [this, before = m_matchers->text()](const LabAccess::Answer& answer) {
        const auto alerts = json::parse(answer.body.toStdString());
        QStringList texts;
        for (std::size_t i = 0; answer.status == 200 && alerts && i < alerts->size(); ++i)
            silence_dialog::addMatcher(texts, alerts->at(i)["labels"]["alertname"].text());
        if (m_matchers->text() == before && !texts.isEmpty() && !texts.contains(before))
            m_matchers->setText(texts.first());
    };
    m_controller.request(m_node, "GET", "/api/v2/alerts?active=true", {}, this, onAnswer);
}

void SilenceDialog::preview()
{
    const auto matchers = silence_dialog::parseMatchers(m_matchers->text());
    m_create->setEnabled(matchers && !matchers->empty());
    if (!matchers)
        return m_preview->setText(
            tr("%1 is not a matcher. Write it as name=\"value\".").arg(m_matchers->text().trimmed()));
    if (matchers->empty())
        return m_preview->setText(tr("A silence needs at least one matcher."));
    QByteArray target = "/api/v2/alerts?active=true";
    for (const auto& matcher : *matchers)
        target += "&filter=" + QByteArray::fromStdString(alertmanager::matcherText(matcher)).toPercentEncoding();
    m_controller.request(m_node, "GET", target, {}, this, [this](const LabAccess::Answer& answer) {
        const auto alerts = json::parse(answer.body.toStdString());
        if (answer.status != 200 || !alerts)
            m_preview->setText(tr("%1 did not answer").arg(m_node));
        else if (alerts->size() == 0)
            m_preview->setText(tr("%1 has no matching alert now. The silence applies to future alerts.").arg(m_node));
        else
            m_preview->setText(tr("Silences %n alert(s) that %1 has now.", nullptr, int(alerts->size())).arg(m_node));
    });
}

QByteArray SilenceDialog::body() const
{
    const auto matchers = silence_dialog::parseMatchers(m_matchers->text()).value_or(std::vector<model::Matcher>());
    const auto snapshot = m_controller.snapshot();
    const Time now = snapshot ? snapshot->now : Time{};
    json::Writer writer;
    writer.beginObject().key("matchers").beginArray();
    for (const auto& matcher : matchers)
        writer.beginObject()
            .field("name", matcher.name())
            .field("value", matcher.value())
            .field("isRegex", matcher.isRegex())
            .field("isEqual", matcher.isEqual())
            .endObject();
    writer.endArray()
        .field("startsAt", formatRfc3339Milli(now))
        .field("endsAt", formatRfc3339Milli(now + std::chrono::minutes(m_span->currentData().toInt())))
        .field("createdBy", m_author->text().toStdString())
        .field("comment", m_comment->text().toStdString())
        .endObject();
    return QByteArray::fromStdString(writer.text());
}

void SilenceDialog::create()
{
    m_create->setEnabled(false);
    m_controller.request(m_node, "POST", "/api/v2/silences", body(), this, [this](const LabAccess::Answer& answer) {
        m_create->setEnabled(true);
        const auto json = json::parse(answer.body.toStdString());
        if (answer.status == 200 && json) {
            Q_EMIT created(QString::fromStdString((*json)["silenceID"].text()));
            accept();
            return;
        }
        const auto why = json ? json->text((*json)["message"].text()) : answer.body.toStdString();
        m_error->setText(tr("%1 refused the silence: %2").arg(m_node, sanitizeText(why)));
        m_error->show();
    });
}

} // namespace halab::app
