#include "gui/learn/guide/question_box.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/choice_button.h"
#include "gui/kit/widgets/controls/number_field.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// A link to a file location. It elides the middle of its text if necessary, so that the line number stays visible.
class LocationLinkButton final : public QToolButton {
public:
    LocationLinkButton(const QString& location, QWidget* parent)
        : QToolButton(parent)
        , m_fullText(location)
    {
        setText(location);
        setAccessibleName(location);
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override { return {frameWidth() + widthOf(m_fullText), QToolButton::sizeHint().height()}; }
    QSize minimumSizeHint() const override
    {
        return {frameWidth() + widthOf(QStringLiteral("…, line 99")), sizeHint().height()};
    }

protected:
    void resizeEvent(QResizeEvent* event) override
    {
        QToolButton::resizeEvent(event);
        setText(fontMetrics().elidedText(m_fullText, Qt::ElideMiddle, width() - frameWidth()));
    }

private:
    /// Returns the width of `text` plus one pixel, because a width that was rounded down would cause the text to be
    /// elided.
    int widthOf(const QString& text) const { return fontMetrics().horizontalAdvance(text) + 1; }
    int frameWidth() const { return QToolButton::sizeHint().width() - widthOf(text()); }

    QString m_fullText;
};

/// Left indent of an answer's feedback, in pixels. It aligns the feedback with the text of a choice.
constexpr int feedbackIndent = 29;
constexpr int feedbackBottomMargin = 2;
constexpr int questionSpacing = 8;

WrapLabel* makeFeedbackLabel(QWidget* parent)
{
    auto* label = makePlainLabel({}, "", parent);
    label->setObjectName(QStringLiteral("told"));
    label->hide();
    return label;
}

/// Keeps room for `lineCount` lines of `label` even while it is hidden, so that its text moves nothing.
void reserveFeedbackLines(WrapLabel& label, int lineCount)
{
    auto policy = label.sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    label.setSizePolicy(policy);
    label.ensurePolished(); // applies the font
    label.reserveHeight(lineCount * label.fontMetrics().lineSpacing() + 2 * feedbackBottomMargin);
}

} // namespace

QuestionBox::QuestionBox(const std::vector<lab::CheckView>& checks, QWidget* parent)
    : QWidget(parent)
{
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 4, 0, 4);
    m_column->setSpacing(4);
    for (const auto& check : checks) {
        for (const auto& question : check.questions) {
            if (!m_entries.empty())
                separateFromNextQuestion(m_entries.back());
            if (question.choices.empty())
                addNumber(question);
            else
                addChoices(question);
            addMessage();
        }
    }
    if (std::ranges::none_of(m_entries, [](const Entry& entry) { return entry.number; }))
        return;
    auto* button = makePushButton(this, "answer", tr("Answer"));
    button->setProperty("kind", "primary");
    connect(button, &QPushButton::clicked, this, &QuestionBox::answerNumbers);
    auto* field = m_entries.back().number;
    if (!field) {
        m_column->addWidget(button, 0, Qt::AlignLeft);
        return;
    }
    // Beside the last field, the button is in view whenever that field is.
    auto* row = new QHBoxLayout;
    m_column->insertLayout(m_column->indexOf(field), row);
    m_column->removeWidget(field);
    row->setSpacing(questionSpacing);
    row->addWidget(field);
    row->addWidget(button);
    row->addStretch(1);
}

void QuestionBox::separateFromNextQuestion(const Entry& entry)
{
    if (!entry.number)
        reserveFeedbackLines(*entry.message, 2);
    m_column->addSpacing(questionSpacing);
}

void QuestionBox::addChoices(const lab::GuideQuestionView& question)
{
    auto& entry = m_entries.emplace_back();
    entry.id = question.id;
    const auto prompt = sanitizeText(question.prompt);
    auto* label = makePlainLabel(prompt, "", this);
    label->setFont(Theme::font(1.0, QFont::DemiBold));
    m_column->addWidget(label);
    auto* group = new QButtonGroup(this);
    group->setExclusive(!question.requiresAllCorrect);
    for (const auto& choice : question.choices) {
        const auto text = QString::fromStdString(choice);
        const auto& displayText = question.displayText(choice);
        auto* button = new ChoiceButton(sanitizeLine(displayText), this);
        button->setObjectName(QStringLiteral("choice:") + text);
        button->setAccessibleName(prompt + u' ' + sanitizeText(displayText));
        button->setIsOneOfSeveral(question.requiresAllCorrect);
        group->addButton(button);
        connect(button, &ChoiceButton::clicked, this,
            [this, button, group, id = QString::fromStdString(question.id), text] {
                if (group->exclusive() || button->isGraded())
                    button->setChecked(true); // an answer can't be withdrawn
                if (group->exclusive())
                    Q_EMIT answered(id, text);
            });
        m_column->addWidget(button);
        if (const auto location = question.choiceLocations.find(choice); location != question.choiceLocations.end())
            addPlace(location->second);
        entry.choices.emplace_back(choice, button);
        if (!m_first)
            m_first = button;
    }
    if (question.requiresAllCorrect)
        addSelectionButton();
    // A number field below several questions may be out of sight. A predicted choice needs no second click.
    connect(group, &QButtonGroup::buttonClicked, this, [this, next = m_entries.size()] {
        if (m_isPrediction && next < m_entries.size() && m_entries[next].number)
            Q_EMIT told(m_entries[next].number);
    });
}

/// Adds the button that submits the ticked check boxes of the last question.
void QuestionBox::addSelectionButton()
{
    auto* submit = makePushButton(this, "answer", tr("Answer"));
    submit->setProperty("kind", "primary");
    connect(submit, &QPushButton::clicked, this, [this, index = m_entries.size() - 1] {
        QStringList ticked;
        for (const auto& [choice, button] : m_entries[index].choices)
            if (button->isChecked() && !button->isGraded())
                ticked << QString::fromStdString(choice);
        if (!ticked.isEmpty())
            Q_EMIT answered(QString::fromStdString(m_entries[index].id), ticked.join(u'\n'));
    });
    m_column->addWidget(submit, 0, Qt::AlignLeft);
}

/// Adds a link button below an answer choice. The button opens the configuration line or the flags that the choice
/// refers to.
void QuestionBox::addPlace(const lab::ChoiceLocationView& place)
{
    const auto node = QString::fromStdString(place.node), file = QString::fromStdString(place.file);
    const auto text = file.isEmpty()
        ? tr("%1, flags").arg(sanitizeLabel(node))
        : tr("%1, %2, line %3").arg(sanitizeLabel(node), sanitizeLabel(file.section(u'/', -1))).arg(place.line);
    auto* button = new LocationLinkButton(text, this);
    button->setObjectName(QStringLiteral("place"));
    button->setProperty("kind", "link");
    button->setFocusPolicy(Qt::StrongFocus);
    button->setFont(Theme::font(0.9));
    button->setToolTip(tr("Show in the configuration: %1").arg(text));
    connect(button, &QToolButton::clicked, this,
        [this, node, file, line = place.line] { Q_EMIT placeWanted(node, file, line); });
    auto* row = new QHBoxLayout;
    row->setContentsMargins(feedbackIndent - 4, 0, 0, 4);
    row->addWidget(button);
    row->addStretch(1);
    m_column->addLayout(row);
}

void QuestionBox::addNumber(const lab::GuideQuestionView& question)
{
    const auto prompt = sanitizeText(question.prompt);
    auto* label = makePlainLabel(sanitizeLabel(prompt), "", this); // & would mark a mnemonic in a buddy label
    auto* field = new NumberField(this);
    connect(field, &NumberField::submitted, this, &QuestionBox::answerNumbers);
    field->setObjectName(QStringLiteral("number:") + QString::fromStdString(question.id));
    field->setAccessibleName(prompt);
    field->setDecimals(0);
    field->setRange(question.min, question.max);
    if (!question.answer.empty())
        field->setValue(QString::fromStdString(question.answer).toDouble());
    label->setBuddy(field);
    m_column->addWidget(label);
    m_column->addWidget(field, 0, Qt::AlignLeft);
    auto& entry = m_entries.emplace_back();
    entry.id = question.id;
    entry.number = field;
    if (!m_first)
        m_first = field;
}

void QuestionBox::addMessage()
{
    auto* message = makeFeedbackLabel(this);
    m_column->addWidget(message);
    m_entries.back().message = message;
}

/// Marks the questions as predictions. If there are several questions and any has choices, also reserves space for
/// their feedback. Feedback appears as soon as a choice is selected, and would otherwise move the questions below.
void QuestionBox::setPrediction()
{
    m_isPrediction = true;
    const bool hasChoices = std::ranges::any_of(m_entries, [](const Entry& entry) { return !entry.number; });
    if (m_entries.size() < 2 || !hasChoices)
        return; // a single submission finishes the step
    for (const auto& entry : m_entries)
        reserveFeedbackLines(*entry.message, 1);
}

void QuestionBox::show(const std::vector<lab::CheckView>& checks)
{
    for (const auto& check : checks) {
        for (const auto& question : check.questions) {
            const auto entry = std::ranges::find(m_entries, question.id, &Entry::id);
            if (entry != m_entries.end())
                showMessage(*entry, check, question);
        }
    }
}

void QuestionBox::showMessage(Entry& entry, const lab::CheckView& check, const lab::GuideQuestionView& question)
{
    using Mark = ChoiceButton::Mark;
    const bool isRight = check.verdict == lab::ExerciseVerdict::Pass, isWrong = check.isAnswerWrong(question);
    for (const auto& [value, button] : entry.choices) {
        const bool isFound = std::ranges::contains(question.correctChoices, value),
                   isMissed = std::ranges::contains(question.wrongChoices, value);
        const bool isChosen = question.requiresAllCorrect ? isFound || isMissed : value == question.answer;
        if (question.requiresAllCorrect && button->isGraded() && !isChosen)
            button->setChecked(false); // the step has begun again
        if (question.requiresAllCorrect)
            button->setMark(isFound ? Mark::Right : isMissed ? Mark::Wrong : Mark::None);
        else
            button->setMark(!isChosen || (isRight && m_isPrediction) ? Mark::None
                    : isRight                                        ? Mark::Right
                    : isWrong                                        ? Mark::Wrong
                                                                     : Mark::None);
        if (isChosen && !button->isChecked())
            button->setChecked(true);
    }
    auto text = question.answer.empty()
        ? QString()
        : sanitizeText(isRight || question.feedback.empty() ? check.text : question.feedback);
    if (question.answer.empty())
        qDeleteAll(std::exchange(entry.objections, {})); // the step has begun again
    for (const lab::ChoiceReply& reply : question.earlierReplies)
        if (reply.isWrong && !m_isPrediction && std::ranges::contains(question.wrongChoices, reply.choice))
            showObjection(entry, reply.choice, sanitizeText(reply.feedback));
    if (isWrong && !isRight && !m_isPrediction && showObjection(entry, question.answer, text))
        text.clear();
    if (text == entry.message->text())
        return;
    entry.message->setText(text);
    entry.message->setVisible(!text.isEmpty());
    const bool isGood = isRight || (question.requiresAllCorrect && question.feedback.empty());
    setLook(entry.message, "role", isGood ? QStringLiteral("muted") : QStringLiteral("error"));
    if (text.isEmpty())
        return;
    if (entry.number) {
        Q_EMIT told(entry.message);
        return;
    }
    // The guide does not scroll to this message, because that would move the choices.
    entry.message->setContentsMargins(feedbackIndent, 0, 0, feedbackBottomMargin);
    if (isRight && !m_isPrediction && !question.requiresAllCorrect)
        placeBelowChoice(entry, question.answer, entry.message);
}

/// Moves `label` directly below the button of `choice`. Does nothing if the question has no such choice.
void QuestionBox::placeBelowChoice(const Entry& entry, const std::string& choice, QWidget* label)
{
    if (auto* button = entry.findButton(choice)) {
        m_column->removeWidget(label);
        m_column->insertWidget(m_column->indexOf(button) + 1, label);
    }
}

ChoiceButton* QuestionBox::Entry::findButton(const std::string& choice) const
{
    const auto found = std::ranges::find(choices, choice, &std::pair<std::string, ChoiceButton*>::first);
    return found == choices.end() ? nullptr : found->second;
}

/// Shows `text` directly below the wrong `choice`. It stays there, because removing it would move the choice that the
/// student clicks next. Returns false if the question has no such choice.
bool QuestionBox::showObjection(Entry& entry, const std::string& choice, const QString& text)
{
    const auto* chosen = entry.findButton(choice);
    if (!chosen || text.isEmpty())
        return false;
    if (auto* shown = entry.objections.value(chosen)) {
        shown->setText(text);
        return true;
    }
    auto* label = makeFeedbackLabel(this);
    label->setProperty("role", "error");
    label->setContentsMargins(feedbackIndent, 0, 0, feedbackBottomMargin);
    label->setText(text);
    placeBelowChoice(entry, choice, label);
    label->show();
    entry.objections.insert(chosen, label);
    Q_EMIT told(label);
    return true;
}

void QuestionBox::answerNumbers()
{
    std::vector<const Entry*> numbers;
    for (const auto& entry : m_entries)
        if (entry.number)
            numbers.push_back(&entry);
    // Enter moves to the next field, and only submits from the last one.
    for (std::size_t i = 0; i + 1 < numbers.size(); ++i) {
        if (numbers[i]->number->hasFocus()) {
            numbers[i + 1]->number->setFocus(Qt::TabFocusReason);
            numbers[i + 1]->number->selectAll();
            return;
        }
    }
    for (const auto* entry : numbers)
        Q_EMIT answered(QString::fromStdString(entry->id), QString::number(entry->number->value(), 'g', 12));
}

} // namespace halab::app
