#include "gui/inspector/configuration/flag_row.h"

#include "gui/inspector/configuration/typed_flag.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QAbstractItemView>
#include <QBoxLayout>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace halab::app {

namespace {

constexpr int flagLengthMax = 2000;
/// Minimum width of a row in the flag editor, in characters, for showing the flag's name and value side by side. In a
/// narrower row, the value goes below the name.
constexpr int wideRowCharsMin = 40;
constexpr int flagNameWidthChars = 17;

} // namespace

FlagRow::FlagRow(const FlagText& flag, const QStringList& names, QWidget* parent)
    : QWidget(parent)
    , m_initialFlag(flag)
{
    m_layout = new QBoxLayout(QBoxLayout::LeftToRight, this);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(4);
    const auto displayName = QStringLiteral("--") + sanitizeLine(flag.name);
    const bool isNew = flag.name.isEmpty() || !flag.error.isEmpty();
    if (isNew) {
        makeNameField(flag, names);
    } else {
        m_nameLabel = new QLabel(displayName, this);
        m_nameLabel->setFont(Theme::mono());
        m_nameLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
        m_layout->addWidget(m_nameLabel);
    }
    auto* valueLayout = new QHBoxLayout;
    valueLayout->setSpacing(6);
    m_valueField = new QLineEdit(this);
    m_valueField->setObjectName(QStringLiteral("flag:") + flag.name);
    m_valueField->setFont(Theme::mono());
    m_valueField->setMaxLength(flagLengthMax);
    m_valueField->setAccessibleName(isNew ? tr("Value of the new flag") : displayName);
    m_valueField->setText(sanitizeLine(flag.value));
    m_valueField->setCursorPosition(0);
    connect(m_valueField, &QLineEdit::textChanged, this, &FlagRow::edited);
    connect(m_valueField, &QLineEdit::editingFinished, this, &FlagRow::normalizeFields);
    valueLayout->addWidget(m_valueField, 1);
    m_note = makeLineLabel({}, "muted", this);
    m_note->hide();
    auto* removeButton =
        makeIconButton(this, "removeFlag", isNew ? tr("Remove this flag") : tr("Remove %1").arg(displayName), {});
    removeButton->setProperty("kind", "plain");
    removeButton->setIcon(symbolIcon(Symbol::Cross, Theme::instance().colors().muted));
    connect(removeButton, &QToolButton::clicked, this, &FlagRow::removeRequested);
    valueLayout->addWidget(removeButton);
    m_layout->addLayout(valueLayout, 1);
    m_layout->addWidget(m_note); // Goes below the value in a narrow row.
}

void FlagRow::makeNameField(const FlagText& flag, const QStringList& names)
{
    m_nameField = new QLineEdit(this);
    m_nameField->setObjectName(QStringLiteral("flagName"));
    m_nameField->setMaxLength(flagLengthMax);
    m_nameField->setFont(Theme::mono());
    m_nameField->setText(sanitizeLine(flag.name));
    m_nameField->setPlaceholderText(tr("--name=value"));
    m_nameField->setAccessibleName(tr("Name of the new flag"));
    QStringList completions;
    for (const auto& name : names)
        completions << QStringLiteral("--") + name;
    auto* completer = new QCompleter(completions, m_nameField);
    completer->setFilterMode(Qt::MatchContains);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->popup()->setFont(Theme::mono());
    m_nameField->setCompleter(completer);
    connect(m_nameField, &QLineEdit::textChanged, this, &FlagRow::edited);
    connect(m_nameField, &QLineEdit::editingFinished, this, &FlagRow::normalizeFields);
    connect(m_nameField, &QLineEdit::returnPressed, this, [this] {
        m_valueField->setFocus(Qt::OtherFocusReason);
        normalizeFields();
    });
    m_layout->addWidget(m_nameField);
}

std::optional<FlagText> FlagRow::parseFields() const
{
    if (m_nameField)
        return parseTypedFlag(m_nameField->text(), m_valueField->text());
    if (m_isExplicit && m_valueField->text() == sanitizeLine(m_initialFlag.value))
        return m_initialFlag; // Unedited, so any quotes and spaces are part of the value.
    if (m_valueField->text().trimmed().isEmpty())
        return m_isExplicit ? std::optional(FlagText{m_initialFlag.name, {}}) : std::nullopt;
    return parseTypedFlag(m_initialFlag.name, m_valueField->text());
}

FlagText FlagRow::flag() const
{
    return parseFields().value_or(FlagText{m_nameField ? QString() : m_initialFlag.name, {}});
}

/// Rewrites the input so that the name field holds only the flag's name and the value field only its value. Does
/// nothing if that would change the flag's meaning.
void FlagRow::normalizeFields()
{
    const auto flag = parseFields();
    if (!flag || !flag->error.isEmpty())
        return;
    const auto name = QStringLiteral("--") + flag->name;
    const bool isBare =
        m_valueField->text().isEmpty() && parseTypedFlag(name, {}) == flag; // The user may type the flag's value next.
    if (isBare || parseTypedFlag(name, flag->value) != flag)
        return;
    const QSignalBlocker blocker(this);
    if (m_nameField && m_nameField->text() != name)
        m_nameField->setText(name);
    if (m_valueField->text() != flag->value)
        m_valueField->setText(sanitizeLine(flag->value));
}

void FlagRow::showInfo(const FlagInfo& info)
{
    m_valueField->setPlaceholderText(sanitizeLine(info.defaultValue));
    m_valueField->setToolTip(sanitizeLine(info.description));
    if (m_nameLabel)
        m_nameLabel->setToolTip(sanitizeLine(info.description));
}

void FlagRow::setNote(const QString& note)
{
    m_note->setText(sanitizeLine(note));
    m_note->setVisible(!note.isEmpty());
    setLook(m_nameField ? m_nameField : m_valueField, "state",
        flag().error.isEmpty() ? QString() : QStringLiteral("wrong"));
}

void FlagRow::layoutForWidth(int width)
{
    const bool isWide = width >= wideRowCharsMin * Theme::letter();
    m_layout->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    if (auto* name = m_nameField ? static_cast<QWidget*>(m_nameField) : m_nameLabel) {
        name->setMinimumWidth(isWide ? flagNameWidthChars * Theme::letter() : 0);
        name->setMaximumWidth(isWide && m_nameField ? flagNameWidthChars * Theme::letter() : QWIDGETSIZE_MAX);
    }
}

} // namespace halab::app
