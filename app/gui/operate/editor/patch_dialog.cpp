#include "gui/operate/editor/patch_dialog.h"

#include "base/edit/line_diff.h"
#include "base/text.h"
#include "common/output_file.h"
#include "common/plain_text.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "host/disk.h"
#include "host/world.h"

#include <QDialogButtonBox>
#include <QFileInfo>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlock>
#include <QVBoxLayout>

namespace halab::app {

namespace {

QPlainTextEdit* makeDiffView(const std::string& diff, QWidget* parent)
{
    auto* view = new QPlainTextEdit(parent);
    view->setObjectName(QStringLiteral("patchText"));
    view->setAccessibleName(PatchDialog::tr("Changed lines"));
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->setLineWrapMode(QPlainTextEdit::NoWrap);
    view->setFont(Theme::mono());
    view->setPlainText(sanitizeText(diff));
    const auto& theme = Theme::instance();
    for (auto block = view->document()->begin(); block.isValid(); block = block.next()) {
        const QString line = block.text();
        if (line.startsWith(u"+++") || line.startsWith(u"---") || (!line.startsWith(u'+') && !line.startsWith(u'-')))
            continue;
        QTextBlockFormat format;
        format.setBackground(theme.soft(line.startsWith(u'+') ? theme.colors().ok : theme.colors().alert));
        QTextCursor(block).setBlockFormat(format);
    }
    return view;
}

} // namespace

std::string FilePatch::toUnifiedDiff() const
{
    std::string out;
    for (const auto& [path, file] : files)
        out += edit::formatUnifiedDiff(path, file.before, file.after);
    return out;
}

PatchDialog::PatchDialog(FilePatch patch, QWidget* parent)
    : QDialog(parent)
    , m_patch(std::move(patch))
    , m_error(new WrapLabel(this))
{
    constexpr int widthEm = 56, heightEm = 36;
    const bool hasChanges = !m_patch.files.empty(), canWrite = hasCapability(Capability::Folders);
    setObjectName(QStringLiteral("patchDialog"));
    setWindowTitle(tr("Apply to my files"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* column = new QVBoxLayout(this);
    const auto addText = [&](WrapLabel* label, const char* name, const QString& text, const char* role) {
        label->setObjectName(QString::fromLatin1(name));
        label->setText(addBreakHints(text));
        label->setProperty("role", role);
        column->addWidget(label);
        label->setVisible(!text.isEmpty());
    };
    addText(new WrapLabel(this), "patchHeading",
        !hasChanges ? tr("There is nothing to change in your files.")
            : canWrite
            ? tr("These lines change in %1. Afterwards, reload your servers, or restart those with new flags.")
                  .arg(sanitizeLine(m_patch.folder))
            : tr("Save this patch, and run git apply with it in the folder of your files."),
        "title");
    if (hasChanges)
        column->addWidget(makeDiffView(m_patch.toUnifiedDiff(), this), 1);
    addText(new WrapLabel(this), "patchOmissions",
        m_patch.omissions.empty() ? QString()
                                  : tr("Not in the patch:") + sanitizeText("\n• " + joined(m_patch.omissions, "\n• ")),
        "pending");
    addText(m_error, "patchError", {}, "error");
    auto* buttons = new QDialogButtonBox(this);
    const auto addButton = [&](const char* name, const QString& text, void (PatchDialog::*perform)()) {
        auto* button = buttons->addButton(sanitizeLabel(text), QDialogButtonBox::ActionRole);
        button->setObjectName(QString::fromLatin1(name));
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, perform);
    };
    if (hasChanges && canWrite)
        addButton("applyPatch", tr("Change my files"), &PatchDialog::apply);
    if (hasChanges)
        addButton("savePatch", tr("Save the patch…"), &PatchDialog::save);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setDefault(true);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    column->addWidget(buttons);
    resize(QSize(widthEm * Theme::letter(), hasChanges ? heightEm * Theme::letter() : 0).boundedTo(parent->size()));
    if (canWrite)
        checkFiles();
}

std::vector<std::string> PatchDialog::findChangedFiles() const
{
    const auto machine = makeMachineHost();
    std::vector<std::string> out;
    for (const auto& [path, file] : m_patch.files)
        if (machine->host().disk().read(m_patch.folder + "/" + path) != file.before)
            out.push_back(path);
    return out;
}

bool PatchDialog::checkFiles()
{
    const auto changed = findChangedFiles();
    m_error->setText(
        tr("Changed since you opened them: %1. Save the patch and let git merge it, or open your files again.")
            .arg(sanitizeLine(joined(changed))));
    m_error->setVisible(!changed.empty());
    return changed.empty();
}

void PatchDialog::apply()
{
    if (!checkFiles())
        return;
    FileChanges changes;
    for (const auto& [path, file] : m_patch.files) // A symbolic link stays one.
        changes
            .files[QFileInfo(QString::fromStdString(m_patch.folder + "/" + path)).canonicalFilePath().toStdString()] = {
            file.after};
    if (const auto written = makeMachineHost()->host().disk().apply(changes); !written) {
        m_error->setText(tr("Not saved: %1").arg(sanitizeText(written.error().toString())));
        return m_error->show();
    }
    Q_EMIT applied();
    accept();
}

void PatchDialog::save()
{
    chooseNewFile(this,
        {.title = tr("Save the patch"),
            .filters = QStringLiteral("*.patch"),
            .initialPath = QStringLiteral("halab.patch")},
        [this](const QString& path) {
            const auto written = writeOutputFile(path.toStdString(), OutputKind::Patch, m_patch.toUnifiedDiff());
            if (!written) {
                m_error->setText(tr("Not saved: %1").arg(sanitizeText(written.error().toString())));
                return m_error->show();
            }
            deliverSavedFile(path);
            accept();
        });
}

} // namespace halab::app
