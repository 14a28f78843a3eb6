#include "gui/views/accessibility/here.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/accessibility/glossary_view.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

struct HereText {
    Q_DECLARE_TR_FUNCTIONS(Here)
};

QString nodeText(const lab::NodeView& node)
{
    const auto state = shownLine(node.name) + QStringLiteral(": ") + shownLine(node.stateText);
    return node.badge.empty() ? state : state + QStringLiteral(", ") + shownLine(node.badge);
}

QStringList brokenLinks(const lab::Snapshot& snapshot)
{
    QStringList out;
    for (const auto& link : snapshot.links)
        if (link.cut || link.degraded)
            out << (link.cut ? HereText::tr("The link from %1 to %2 is cut.")
                             : HereText::tr("The link from %1 to %2 is slow or unreliable."))
                       .arg(shownLine(link.from), shownLine(link.to));
    out.removeDuplicates();
    return out;
}

const lab::StepView* currentStep(const lab::GuideView& guide)
{
    const bool isThere = guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size());
    return isThere ? &guide.steps[std::size_t(guide.currentStep)] : nullptr;
}

QString whatIsHere(const lab::Snapshot& snapshot, const QString& chosen)
{
    const auto& guide = snapshot.guide;
    QStringList out;
    if (const auto* step = currentStep(guide))
        out << HereText::tr("%1, step %2 of %3: %4")
                   .arg(shownLine(guide.title))
                   .arg(guide.currentStep + 1)
                   .arg(guide.steps.size())
                   .arg(shownLine(step->title));
    else
        out << shownLine(guide.title);
    out << HereText::tr("%1 nodes:").arg(snapshot.nodes.size());
    for (const auto& node : snapshot.nodes)
        out << nodeText(node);
    out << brokenLinks(snapshot);
    if (!chosen.isEmpty())
        out << HereText::tr("%1 is selected.").arg(shownLine(chosen));
    return out.join(u'\n');
}

QString whatToDo(const lab::GuideView& guide)
{
    QStringList out;
    if (const auto* step = currentStep(guide)) {
        out << plainLabText(step->text);
        if (!step->play.empty())
            out << HereText::tr("The guide has the button “%1”.").arg(shownLine(step->play));
    }
    out << HereText::tr("F6 goes to the next pane. In the picture, the arrow keys select a node and M opens its menu.");
    return out.join(u'\n');
}

QString whatHappens(const lab::Snapshot& snapshot)
{
    QStringList out;
    if (snapshot.speed == 0)
        out << HereText::tr("The lab is paused. Ctrl+Space continues it.");
    if (!snapshot.guide.waitingFor.empty())
        out << HereText::tr("The lab is waiting until: %1").arg(shownLine(snapshot.guide.waitingFor));
    if (!snapshot.guide.narration.empty())
        out << shownLine(snapshot.guide.narration);
    for (const auto& node : snapshot.nodes)
        if (node.waitFraction >= 0)
            out << nodeText(node);
    return out.isEmpty() ? HereText::tr("The lab is running. It is not waiting for anything.") : out.join(u'\n');
}

QString whatNext(const lab::GuideView& guide)
{
    if (guide.finished)
        return HereText::tr("The exercise is finished. Alt+Right opens the next one.");
    const auto* step = currentStep(guide);
    if (!step)
        return HereText::tr("Stop a node and see how the others react.");
    QStringList out;
    for (const auto& check : step->checks)
        if (check.verdict != lab::Verdict::Pass)
            out << (check.text.empty() ? HereText::tr("Not done yet: %1").arg(shownLine(check.title))
                                       : shownLine(check.title) + QStringLiteral(": ") + shownLine(check.text));
    out << HereText::tr("The guide has hints. F9 lets the lab solve the step for you.");
    return out.join(u'\n');
}

} // namespace

Here hereInLab(const lab::Snapshot& snapshot, const QString& chosen)
{
    return {.what = whatIsHere(snapshot, chosen),
        .canDo = whatToDo(snapshot.guide),
        .now = whatHappens(snapshot),
        .next = whatNext(snapshot.guide)};
}

void showHere(QWidget* parent, const Here& here, const std::function<void()>& keys)
{
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("here"));
    dialog->setWindowTitle(HereText::tr("Where you are"));
    auto* column = new QVBoxLayout(dialog);
    auto* text = new QPlainTextEdit(dialog);
    text->setObjectName(QStringLiteral("hereText"));
    text->setReadOnly(true);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    text->setTabChangesFocus(true);
    text->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    text->setAccessibleName(dialog->windowTitle());
    const auto part = [](const QString& title, const QString& body) { return title.toUpper() + u'\n' + body; };
    text->setPlainText(
        QStringList{part(HereText::tr("What is here"), here.what), part(HereText::tr("What you can do"), here.canDo),
            part(HereText::tr("What happens now"), here.now), part(HereText::tr("What to try next"), here.next)}
            .join(QStringLiteral("\n\n")));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    auto* allKeys = buttons->addButton(HereText::tr("All &keyboard shortcuts"), QDialogButtonBox::ActionRole);
    allKeys->setObjectName(QStringLiteral("allKeys"));
    QObject::connect(allKeys, &QPushButton::clicked, dialog, [dialog, keys] {
        dialog->close();
        keys();
    });
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::close);
    for (auto* button : buttons->buttons())
        qobject_cast<QPushButton*>(button)->setAutoDefault(false); // Enter in the search field must not press a button
    auto* glossary = new GlossaryView(dialog);
    glossary->searchFrom(*text);
    constexpr int width = 66, height = 40, widthBeside = 60; // as multiples of the font height
    const auto size = (QSize(width, height) * Theme::letter()).boundedTo(parent->size() * 0.9);
    auto* parts = new QBoxLayout(
        size.width() < widthBeside * Theme::letter() ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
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
