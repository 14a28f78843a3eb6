#include "gui/views/accessibility/context_help.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/views/accessibility/glossary_view.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

struct ContextHelpText {
    Q_DECLARE_TR_FUNCTIONS(ContextHelp)
};

QString describeNodeState(const lab::NodeView& node)
{
    const auto state = sanitizeLine(node.name) + QStringLiteral(": ") + sanitizeLine(node.stateText);
    return node.badge.empty() ? state : state + QStringLiteral(", ") + sanitizeLine(node.badge);
}

QStringList describeBrokenLinks(const lab::Snapshot& snapshot)
{
    QStringList out;
    for (const auto& link : snapshot.links)
        if (link.cut || link.degraded)
            out << (link.cut ? ContextHelpText::tr("The link from %1 to %2 is cut.")
                             : ContextHelpText::tr("The link from %1 to %2 is slow or unreliable."))
                       .arg(sanitizeLine(link.from), sanitizeLine(link.to));
    out.removeDuplicates();
    return out;
}

const lab::StepView* currentStep(const lab::GuideView& guide)
{
    const bool isValid = guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size());
    return isValid ? &guide.steps[std::size_t(guide.currentStep)] : nullptr;
}

QString describeLabOverview(const lab::Snapshot& snapshot, const QString& selectedNode)
{
    const auto& guide = snapshot.guide;
    QStringList out;
    if (const auto* step = currentStep(guide))
        out << ContextHelpText::tr("%1, step %2 of %3: %4")
                   .arg(sanitizeLine(guide.title))
                   .arg(guide.currentStep + 1)
                   .arg(guide.steps.size())
                   .arg(sanitizeLine(step->title));
    else
        out << sanitizeLine(guide.title);
    out << ContextHelpText::tr("%1 nodes:").arg(snapshot.nodes.size());
    for (const auto& node : snapshot.nodes)
        out << describeNodeState(node);
    out << describeBrokenLinks(snapshot);
    if (!selectedNode.isEmpty())
        out << ContextHelpText::tr("%1 is selected.").arg(sanitizeLine(selectedNode));
    return out.join(u'\n');
}

QString describeAvailableActions(const lab::GuideView& guide)
{
    QStringList out;
    if (const auto* step = currentStep(guide)) {
        out << plainLabText(step->text);
        if (!step->playButtonText.empty())
            out << ContextHelpText::tr("The guide has the button “%1”.").arg(sanitizeLine(step->playButtonText));
    }
    out << ContextHelpText::tr(
        "F6 goes to the next pane. In the topology, the arrow keys select a node and M opens its menu.");
    return out.join(u'\n');
}

QString describeCurrentActivity(const lab::Snapshot& snapshot)
{
    QStringList out;
    if (snapshot.speed == 0)
        out << ContextHelpText::tr("The lab is paused. Ctrl+Space continues it.");
    if (!snapshot.guide.waitingFor.empty())
        out << ContextHelpText::tr("The lab is waiting until: %1").arg(sanitizeLine(snapshot.guide.waitingFor));
    if (!snapshot.guide.narration.empty())
        out << sanitizeLine(snapshot.guide.narration);
    for (const auto& node : snapshot.nodes)
        if (node.waitFraction >= 0)
            out << describeNodeState(node);
    return out.isEmpty() ? ContextHelpText::tr("The lab is running. It is not waiting for anything.") : out.join(u'\n');
}

QString describeNextSteps(const lab::GuideView& guide)
{
    if (guide.finished)
        return ContextHelpText::tr("The exercise is finished. Alt+Right opens the next one.");
    const auto* step = currentStep(guide);
    if (!step)
        return ContextHelpText::tr("Stop a node and see how the others react.");
    QStringList out;
    for (const auto& check : step->checks)
        if (check.verdict != lab::ExerciseVerdict::Pass)
            out << (check.text.empty() ? ContextHelpText::tr("Not done yet: %1").arg(sanitizeLine(check.title))
                                       : sanitizeLine(check.title) + QStringLiteral(": ") + sanitizeLine(check.text));
    out << ContextHelpText::tr("The guide has hints. F9 lets the lab solve the step for you.");
    return out.join(u'\n');
}

} // namespace

ContextHelp contextHelpForLab(const lab::Snapshot& snapshot, const QString& selectedNode)
{
    return {.overview = describeLabOverview(snapshot, selectedNode),
        .availableActions = describeAvailableActions(snapshot.guide),
        .currentActivity = describeCurrentActivity(snapshot),
        .nextSteps = describeNextSteps(snapshot.guide)};
}

void showContextHelp(QWidget* parent, const ContextHelp& help, const std::function<void()>& showShortcuts)
{
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("here"));
    dialog->setWindowTitle(ContextHelpText::tr("Where you are"));
    auto* column = new QVBoxLayout(dialog);
    auto* text = new QPlainTextEdit(dialog);
    text->setObjectName(QStringLiteral("hereText"));
    text->setReadOnly(true);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    text->setTabChangesFocus(true);
    text->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    text->setAccessibleName(dialog->windowTitle());
    const auto formatSection = [](const QString& title, const QString& body) { return title.toUpper() + u'\n' + body; };
    text->setPlainText(QStringList{formatSection(ContextHelpText::tr("What is here"), help.overview),
        formatSection(ContextHelpText::tr("What you can do"), help.availableActions),
        formatSection(ContextHelpText::tr("What happens now"), help.currentActivity),
        formatSection(ContextHelpText::tr("What to try next"), help.nextSteps)}
                           .join(QStringLiteral("\n\n")));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    auto* shortcutsButton =
        buttons->addButton(ContextHelpText::tr("All &keyboard shortcuts"), QDialogButtonBox::ActionRole);
    shortcutsButton->setObjectName(QStringLiteral("allKeys"));
    QObject::connect(shortcutsButton, &QPushButton::clicked, dialog, [dialog, showShortcuts] {
        dialog->close();
        showShortcuts();
    });
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::close);
    for (auto* button : buttons->buttons())
        qobject_cast<QPushButton*>(button)->setAutoDefault(false); // Enter in the search field must not press a button
    auto* glossary = new GlossaryView(dialog);
    glossary->redirectTypingFrom(*text);
    constexpr int width = 66, height = 40, sideBySideWidthMin = 60; // as multiples of the font height
    const auto size = (QSize(width, height) * Theme::letter()).boundedTo(parent->size() * 0.9);
    auto* parts = new QBoxLayout(
        size.width() < sideBySideWidthMin * Theme::letter() ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    parts->setSpacing(12);
    parts->addWidget(text, 3);
    parts->addWidget(glossary, 2);
    column->addLayout(parts, 1);
    column->addWidget(buttons);
    dialog->resize(size);
    text->setFocus();
    dialog->open();
}

} // namespace halab::app
