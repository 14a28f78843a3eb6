#include "gui/operate/editor/form_row.h"

#include "base/text.h"
#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace halab::app {

void setTextBoxHeight(QWidget& box, int heightEm)
{
    box.setStyleSheet(
        QStringLiteral("QPlainTextEdit { min-height: %1px; max-height: %1px; }").arg(heightEm * Theme::letter()));
}

FormRow::FormRow(const lab::FormField& field, QWidget* parent)
    : QWidget(parent)
    , m_key(field.key)
    , m_label(new WrapLabel(this))
    , m_note(new WrapLabel(this))
{
    using enum lab::FormField::Input;
    if (field.input == Choice) {
        auto* box = new ComboBox(this);
        box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        connect(box, &QComboBox::currentIndexChanged, this,
            [this](int index) { Q_EMIT edited(m_choices.at(std::size_t(index)).value); });
        m_input = box;
    } else if (field.input == Ticks) {
        m_input = new QWidget(this);
        (new QVBoxLayout(m_input))->setContentsMargins(0, 0, 0, 0);
        m_input->layout()->setSpacing(2);
    } else if (field.input == Lines) {
        const int heightEm = field.key.ends_with(".new") ? 3 : 5; // the optional further group of targets
        auto* lines = new QPlainTextEdit(this);
        lines->setProperty("kind", QStringLiteral("field"));
        lines->setTabChangesFocus(true);
        setTextBoxHeight(*lines, heightEm);
        connect(lines, &QPlainTextEdit::textChanged, this,
            [this, lines] { Q_EMIT edited(lines->toPlainText().toStdString()); });
        m_input = lines;
    } else {
        auto* line = new QLineEdit(this);
        connect(
            line, &QLineEdit::textChanged, this, [this](const QString& text) { Q_EMIT edited(text.toStdString()); });
        connect(line, &QLineEdit::returnPressed, this, &FormRow::submitted);
        m_input = line;
    }
    m_input->setObjectName(QStringLiteral("field:") + QString::fromStdString(m_key));
    m_note->setObjectName(QStringLiteral("note:") + QString::fromStdString(m_key));
    setFocusProxy(m_input);
    m_input->installEventFilter(this);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(3);
    for (auto* widget : std::initializer_list<QWidget*>{m_label, m_input, m_note})
        column->addWidget(widget);
}

/// Leaves Undo and Redo to the design while the input has no typing of its own to take back.
bool FormRow::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride)
        return false;
    const auto* key = static_cast<QKeyEvent*>(event);
    const auto* line = qobject_cast<QLineEdit*>(watched);
    const auto* lines = qobject_cast<QPlainTextEdit*>(watched);
    const bool hasTyping = (line && (line->isUndoAvailable() || line->isRedoAvailable())) ||
        (lines && (lines->document()->isUndoAvailable() || lines->document()->isRedoAvailable()));
    return !hasTyping && (key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo));
}

/// Keeps Enter from the window, which would press the button to which submitted() has moved the focus.
void FormRow::keyPressEvent(QKeyEvent* event)
{
    event->setAccepted(event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter);
}

void FormRow::showTicks(const lab::FormField& field)
{
    const auto ticked = splitAt(field.value, ',');
    m_ticked = {ticked.begin(), ticked.end()};
    m_ticked.erase("");
    if (std::exchange(m_choices, field.choices) != field.choices) {
        qDeleteAll(m_input->findChildren<QCheckBox*>());
        for (const auto& choice : m_choices) {
            auto* box = new QCheckBox(sanitizeLabel(sanitizeLine(choice.label)), m_input);
            box->setObjectName(QString::fromStdString("tick:" + choice.value));
            box->setToolTip(sanitizeLine(choice.value + ": " + choice.label));
            box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
            connect(box, &QCheckBox::clicked, this, [this, value = choice.value] {
                if (m_ticked.erase(value) == 0)
                    m_ticked.insert(value);
                Q_EMIT edited(joined(m_ticked, ","));
            });
            m_input->layout()->addWidget(box);
        }
    }
    for (std::size_t i = 0; auto* box : m_input->findChildren<QCheckBox*>())
        box->setChecked(m_ticked.contains(m_choices.at(i++).value));
}

void FormRow::showField(const lab::FormField& field, bool showsProblem, bool keepsText)
{
    const bool isWrong = showsProblem && !field.problem.empty();
    const QString note = sanitizeText(isWrong ? field.problem : field.hint),
                  value = QString::fromStdString(field.value);
    m_label->setText(sanitizeLine(field.label));
    m_note->setText(addBreakHints(note));
    m_note->setVisible(!note.isEmpty());
    setLook(m_note, "role", isWrong ? QStringLiteral("error") : QStringLiteral("muted"));
    m_input->setAccessibleName(m_label->text());
    m_input->setAccessibleDescription(note);
    const QSignalBlocker blocker(m_input);
    if (field.input == lab::FormField::Input::Ticks) {
        showTicks(field);
    } else if (auto* box = qobject_cast<QComboBox*>(m_input)) {
        if (std::exchange(m_choices, field.choices) != field.choices) {
            box->clear();
            for (const auto& choice : m_choices) {
                const QString key = QString::fromStdString(choice.value);
                box->addItem(sanitizeLine(choice.label), key);
            }
        }
        box->setCurrentIndex(box->findData(value));
    } else if (auto* lines = qobject_cast<QPlainTextEdit*>(m_input)) {
        lines->setPlaceholderText(sanitizeLine(field.placeholder));
        if (!keepsText && lines->toPlainText() != value)
            lines->setPlainText(value);
    } else if (auto* line = qobject_cast<QLineEdit*>(m_input)) {
        line->setPlaceholderText(sanitizeLine(field.placeholder));
        if (!keepsText && line->text() != value)
            line->setText(value);
    }
}

} // namespace halab::app
