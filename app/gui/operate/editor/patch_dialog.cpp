#include "gui/operate/editor/patch_dialog.h"

#include "base/text.h"
#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/diff_view.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/operate/pair/pair_summary_view.h"
#include "gui/operate/pair/patch_buttons.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

namespace halab::app {

PatchDialog::PatchDialog(const FilePatch& patch, const pairing::DesignPatch& notes, QWidget* parent)
    : QDialog(parent)
{
    constexpr int widthEm = 56, heightEm = 36;
    const bool hasChanges = !patch.files.empty(), canWrite = PatchButtons::canApply(patch);
    setObjectName(QStringLiteral("patchDialog"));
    setWindowTitle(tr("Apply to my files"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* column = new QVBoxLayout(this);
    const auto addText = [&](const char* name, const QString& text, const char* role) {
        auto* label = makePlainLabel(addBreakHints(text), role, this);
        label->setObjectName(QString::fromLatin1(name));
        column->addWidget(label);
        label->setVisible(!text.isEmpty());
        return label;
    };
    addText("patchHeading",
        !hasChanges ? tr("There is nothing to change in your files.")
            : canWrite
            ? tr("These lines change in %1. Afterwards, reload your servers, or restart those with new flags.")
                  .arg(sanitizeLine(patch.folder))
            : tr("Save this patch, and run git apply with it in the folder of your files."),
        "title");
    if (hasChanges)
        column->addWidget(makeDiffView(patch.toMaskedDiff(), this), 1);
    addText("patchOmissions",
        notes.omissions.empty() ? QString()
                                : tr("Not in the patch:") + sanitizeText("\n• " + joined(notes.omissions, "\n• ")),
        "pending");
    const bool hasRollout = !notes.pair.rollout.empty();
    if (hasRollout) {
        auto* scroll = new QScrollArea(this);
        scroll->setWidgetResizable(true);
        scroll->setWidget(makePairSummaryView(notes.pair, scroll));
        column->addWidget(scroll, 1);
    }
    auto* status = addText("patchError", {}, "error");
    const auto showStatus = [status](const QString& message, const QString& role) {
        status->setText(addBreakHints(message));
        setLook(status, "role", role);
        status->show();
    };
    auto* buttons = new PatchButtons(this);
    connect(buttons, &PatchButtons::failed, this,
        [showStatus](const QString& message) { showStatus(message, QStringLiteral("error")); });
    connect(buttons, &PatchButtons::applied, this,
        [showStatus](const QString& message) { showStatus(message, QStringLiteral("ok")); });
    connect(buttons, &PatchButtons::applied, this, &PatchDialog::applied);
    if (!hasRollout) { // otherwise the user still needs its commands
        connect(buttons, &PatchButtons::applied, this, &QDialog::accept);
        connect(buttons, &PatchButtons::saved, this, &QDialog::accept);
    }
    buttons->setPatch(patch);
    buttons->setVisible(hasChanges);
    auto* close = new QPushButton(tr("Close"), this);
    close->setDefault(true);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    auto* row = new QHBoxLayout;
    row->addStretch(1);
    row->addWidget(buttons);
    row->addWidget(close);
    column->addLayout(row);
    resize(QSize(widthEm * Theme::letter(), hasChanges ? heightEm * Theme::letter() : 0).boundedTo(parent->size()));
}

} // namespace halab::app
