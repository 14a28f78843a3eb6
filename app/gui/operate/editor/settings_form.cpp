#include "gui/operate/editor/settings_form.h"

#include "cluster/design/cluster_design.h"
#include "cluster/design/forms/test_alert.h"
#include "common/plain_text.h"
#include "convert/routing_texts.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/editor/changes_view.h"
#include "gui/operate/editor/form_row.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace halab::app {

using lab::DesignEdit, lab::PartKind;

SettingsForm::SettingsForm(std::function<RoutingPtr()> currentRouting, QWidget* parent)
    : QWidget(parent)
    , m_currentRouting(std::move(currentRouting))
    , m_scroll(makeVerticalScrollArea(this))
    , m_rowColumn(new QVBoxLayout)
    , m_replicas(new ComboBox(this))
    , m_effect(makePlainLabel({}, "title", this))
    , m_error(makePlainLabel({}, "error", this))
    , m_losses(new WrapLabel(this))
    , m_message(new QPlainTextEdit(this))
    , m_lines(new ChangesView(this))
{
    constexpr int refreshDelayMs = 200, messageHeightEm = 12;
    m_replicas->setObjectName(QStringLiteral("formReplicas"));
    m_replicas->setAccessibleName(tr("Replicas to change"));
    m_replicas->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_effect->setObjectName(QStringLiteral("formEffect"));
    m_error->setObjectName(QStringLiteral("formError"));
    m_losses->setObjectName(QStringLiteral("formLosses"));
    m_message->setObjectName(QStringLiteral("testMessage"));
    m_message->setAccessibleName(tr("Message of the test alert"));
    m_message->setReadOnly(true);
    m_message->setTabChangesFocus(true);
    m_message->setProperty("kind", QStringLiteral("field"));
    setTextBoxHeight(*m_message, messageHeightEm);
    m_lines->fitToLines();

    auto* content = new QWidget;
    auto* fields = new QVBoxLayout(content);
    fields->setContentsMargins(14, 8, 14, 8);
    fields->setSpacing(10);
    m_rowColumn->setSpacing(10);
    fields->addLayout(m_rowColumn);
    for (auto* widget : std::initializer_list<QWidget*>{m_replicas, m_effect, m_message, m_lines})
        fields->addWidget(widget);
    fields->addStretch(1);
    m_scroll->setWidget(content);
    m_scroll->setFrameShape(QFrame::NoFrame);
    auto* column = makeTightColumn(this);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeHairline(this));
    auto* warnings = new QVBoxLayout;
    warnings->setContentsMargins(14, 6, 14, 0);
    warnings->addWidget(m_error);
    warnings->addWidget(m_losses);
    column->addLayout(warnings);
    column->addWidget(makeButtons());

    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.setInterval(refreshDelayMs);
    connect(&m_refreshTimer, &QTimer::timeout, this, &SettingsForm::refresh);
    connect(m_replicas, &QComboBox::currentIndexChanged, this, &SettingsForm::refresh);
}

QWidget* SettingsForm::makeButtons()
{
    auto* box = new QWidget(this);
    auto* row = FlowLayout::createWithMargins(box, 6, {14, 8, 14, 8});
    const auto add = [&](const char* name, const QString& text, const std::function<void()>& perform) {
        auto* button = new QPushButton(sanitizeLabel(text), box);
        button->setObjectName(QString::fromLatin1(name));
        connect(button, &QPushButton::clicked, this, perform);
        row->addWidget(button);
        return button;
    };
    m_apply = add("formApply", {}, [this] { submit(); });
    m_apply->setProperty("kind", "primary");
    m_sendToBoth = add("formSendToBoth", tr("Send them to both"), [this] {
        draft().typed["routing"] = "as-well";
        m_apply->setFocus(Qt::OtherFocusReason);
        refresh();
    });
    m_discard = add("formDiscard", tr("Cancel"), [this] {
        forgetDraft(m_part);
        if (m_part.name.empty())
            Q_EMIT cancelled();
    });
    m_test = add("formTest", tr("Send a test alert"), [this] { sendTestAlert(); });
    m_remove = add("formRemove", tr("Remove"), [this] {
        Q_EMIT editRequested(lab::serverKindOf(m_part.kind)
                ? lab::makePartEdit(DesignEdit::removePart, m_part, {}, onlyNode())
                : DesignEdit{.verb = DesignEdit::remove, .name = m_part.name});
    });
    return box;
}

void SettingsForm::setDesign(const lab::ClusterDesign& design)
{
    m_design = design;
    m_isSubmitted = false;
    if (isVisible())
        refresh();
}

void SettingsForm::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void SettingsForm::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_refreshTimer.stop();
    Q_EMIT routingPreviewed({});
}

std::vector<lab::DesignPart> SettingsForm::listUnappliedParts() const
{
    std::vector<lab::DesignPart> out;
    for (const auto& [key, entry] : m_drafts) {
        const lab::DesignPart part{.kind = key.first, .name = key.second};
        const std::string replica = part == m_part ? onlyNode() : std::string();
        if (!entry.typed.empty() &&
            lab::readForm(m_design, part, entry.typed, replica).values() !=
                lab::readForm(m_design, part, {}, replica).values())
            out.push_back(part);
    }
    return out;
}

QString SettingsForm::lossText() const { return m_losses->text(); }

void SettingsForm::setPart(const lab::DesignPart& part)
{
    if (std::exchange(m_part, part) == part)
        return;
    m_isSubmitted = false;
    for (FormRow* row : std::exchange(m_rows, {})) {
        row->hide();
        row->deleteLater();
    }
    const QSignalBlocker blocker(m_replicas);
    m_replicas->clear();
    m_scroll->verticalScrollBar()->setValue(0);
    if (isVisible())
        refresh();
}

void SettingsForm::forgetDraft(const lab::DesignPart& part)
{
    m_drafts.erase({part.kind, part.name});
    if (part == m_part && isVisible())
        refresh();
}

QCborArray SettingsForm::saveDrafts() const
{
    QCborArray out;
    for (const auto& [part, entry] : m_drafts)
        for (const auto& [key, value] : entry.typed)
            out.append(QCborArray{int(part.first), QString::fromStdString(part.second), QString::fromStdString(key),
                QString::fromStdString(value)});
    return out;
}

void SettingsForm::restoreDrafts(const QCborArray& saved)
{
    for (const QCborValue field : saved) {
        const auto text = [&field](int index) { return field[index].toString().toStdString(); };
        m_drafts[{PartKind(field[0].toInteger()), text(1)}].typed[text(2)] = text(3);
    }
}

void SettingsForm::focusFirstField()
{
    if (!m_rows.isEmpty())
        m_rows.front()->setFocus(Qt::OtherFocusReason);
}

std::string SettingsForm::onlyNode() const { return m_replicas->currentData().toString().toStdString(); }

bool SettingsForm::refresh()
{
    m_refreshTimer.stop();
    ++m_generation;
    const auto form = lab::readForm(m_design, m_part, draft().typed, onlyNode());
    showRows(form);
    showReplicas(form);
    const bool isNew = m_part.name.empty(), isValid = showPreview(form);
    m_message->hide();
    m_apply->setText(!lossText().isEmpty() ? tr("Confirm") : isNew ? tr("Add") : tr("Apply"));
    m_discard->setVisible(isNew || !draft().typed.empty());
    m_sendToBoth->setVisible(form.values()["routing"] == "instead" && m_takesFromOthers);
    // A second row of buttons would move Apply from under the pointer.
    m_test->setVisible(m_part.kind == PartKind::Receiver && m_sendToBoth->isHidden());
    m_remove->setVisible(m_discard->isHidden());
    keepFocusedFieldVisible();
    return isValid;
}

/// A warning takes its room from the fields, and must not hide the one in which the user types.
void SettingsForm::keepFocusedFieldVisible()
{
    QWidget* field = window()->focusWidget();
    if ((m_losses->isHidden() && m_error->isHidden()) || !m_scroll->widget()->isAncestorOf(field))
        return;
    flushLayoutRequests();
    m_scroll->ensureWidgetVisible(field, 0, 2 * Theme::letter());
}

void SettingsForm::showRows(const lab::DesignForm& form)
{
    QList<FormRow*> rows;
    for (const lab::FormField& field : form.fields) {
        const auto found = std::ranges::find(m_rows, field.key, &FormRow::key);
        const bool isKept = found != m_rows.end(), isTyped = draft().typed.contains(field.key);
        FormRow* row = isKept ? m_rows.takeAt(found - m_rows.begin()) : new FormRow(field, m_scroll->widget());
        row->showField(field, isTyped || draft().showsAllProblems, isKept && isTyped);
        if (m_rowColumn->indexOf(row) != rows.size())
            m_rowColumn->insertWidget(int(rows.size()), row);
        row->show();
        rows << row;
        if (isKept)
            continue;
        const bool isChoice = !field.choices.empty();
        connect(row, &FormRow::submitted, this, &SettingsForm::submitUnlessLossy);
        connect(row, &FormRow::edited, this, [this, row, isChoice](const std::string& value) {
            draft().typed[row->key()] = value;
            m_isSubmitted = false;
            if (isChoice) // it may change the other fields
                refresh();
            else
                m_refreshTimer.start();
        });
    }
    for (FormRow* row : std::exchange(m_rows, rows)) {
        m_rowColumn->removeWidget(row);
        row->hide();
        row->deleteLater();
    }
}

void SettingsForm::showReplicas(const lab::DesignForm& form)
{
    const QSignalBlocker blocker(m_replicas);
    const QVariant chosen = m_replicas->currentData();
    m_replicas->clear();
    m_replicas->addItem(tr("For all replicas"), QString());
    for (const std::string& node : form.replicas) {
        const QString key = QString::fromStdString(node);
        if (m_part.kind != PartKind::Server || node == m_part.name)
            m_replicas->addItem(tr("Only %1").arg(sanitizeLine(node)), key);
    }
    m_replicas->setCurrentIndex(std::max(0, m_replicas->findData(chosen)));
    m_replicas->setVisible(form.replicas.size() > 1);
}

bool SettingsForm::showPreview(const lab::DesignForm& form)
{
    const bool isChanged = m_part.name.empty() || !draft().typed.empty();
    m_preview = m_design;
    Result<std::string> name = m_part.name;
    if (isChanged && !form.firstProblem())
        name = lab::applyDesignEdit(
            m_preview, lab::makePartEdit(DesignEdit::configure, m_part, draft().typed, onlyNode()));
    const bool isValid = name && !form.firstProblem() && !form.fields.empty();
    m_previewName = name.value_or(std::string());
    m_error->setText(name ? QString() : addBreakHints(sanitizeText(name.error().message)));
    m_error->setVisible(!name);
    showRouting(isValid, isChanged);
    // The lines of an unchanged part are those that its removal would take away.
    auto before = m_design;
    const bool hasLines =
        isValid && m_part.kind != PartKind::Machine && (isChanged || lab::removeDesignPart(before, m_part, onlyNode()));
    if (hasLines)
        m_lines->setContent({.heading = isChanged ? tr("This writes:") : tr("Its lines:"),
            .before = before.nodes,
            .after = m_preview.nodes,
            .isListing = !isChanged});
    m_lines->setVisible(hasLines);
    return isValid;
}

void SettingsForm::showRouting(bool isValid, bool isChanged)
{
    RoutingPreview preview;
    QString effect;
    if (isValid && lab::serverKindOf(m_part.kind)) {
        preview.before = m_currentRouting();
        if (isChanged) {
            preview.after = std::make_shared<exports::AlertRouting>(convert::evaluateRouting(m_preview));
            preview.losses = convert::findRoutingLosses(*preview.before, *preview.after);
        }
        effect = sanitizeText(
            convert::describePartEffect(isChanged ? *preview.after : *preview.before, {m_part.kind, m_previewName}));
    }
    const auto& losses = preview.losses;
    m_effect->setText(addBreakHints(effect));
    m_effect->setVisible(!effect.isEmpty());
    m_losses->setText(
        losses.empty() ? QString() : addBreakHints(sanitizeText(convert::describeLosses(*preview.before, losses))));
    m_losses->setVisible(!losses.empty());
    setLook(m_losses, "role",
        std::ranges::all_of(losses, &convert::RoutingLoss::isExpected) ? QStringLiteral("title")
                                                                       : QStringLiteral("error"));
    m_apply->setAccessibleDescription(m_losses->text());
    m_takesFromOthers = std::ranges::any_of(
        losses, [&](const convert::RoutingLoss& loss) { return loss.remainingReceivers.contains(m_previewName); });
    Q_EMIT routingPreviewed(preview);
}

void SettingsForm::submit()
{
    const auto edit = m_isSubmitted ? std::nullopt : validate();
    if (!edit || (!m_part.name.empty() && edit->values.empty()))
        return;
    m_isSubmitted = true;
    Q_EMIT editRequested(*edit);
}

void SettingsForm::submitUnlessLossy()
{
    if (m_refreshTimer.isActive())
        refresh();
    if (lossText().isEmpty())
        submit();
    else
        m_apply->setFocus(Qt::TabFocusReason);
}

std::optional<DesignEdit> SettingsForm::validate()
{
    draft().showsAllProblems = true;
    if (refresh())
        return lab::makePartEdit(DesignEdit::configure, m_part, draft().typed, onlyNode());
    const auto form = lab::readForm(m_design, m_part, draft().typed, onlyNode());
    if (const auto* field = form.firstProblem()) {
        FormRow* row = *std::ranges::find(m_rows, field->key, &FormRow::key);
        row->setFocus(Qt::OtherFocusReason);
        m_scroll->ensureWidgetVisible(row);
    }
    return std::nullopt;
}

void SettingsForm::sendTestAlert()
{
    draft().showsAllProblems = true;
    if (!refresh())
        return;
    m_message->setPlainText(tr("Sending it in a simulation…"));
    m_message->show();
    runAsync(
        this, [design = m_preview, name = m_previewName] { return lab::simulateTestAlert(design, name); },
        [this, generation = m_generation](const Result<std::string>& message) {
            if (generation != m_generation)
                return;
            m_message->setPlainText(sanitizeText(message ? *message : message.error().message));
            flushLayoutRequests();
            m_scroll->verticalScrollBar()->setValue(m_effect->isHidden() ? m_message->y() : m_effect->y());
        });
}

} // namespace halab::app
